# shellcheck shell=bash disable=SC2154 # settings.sh, sourced before this file, has the settings
# Says what has to be built and how long that takes, builds the tools, and tells the time that is left.

# Seconds on 2 cores, each by itself. A tool that is not named takes a few.
declare -A seconds_of=([kubernetes]=340 [coredns]=10 [helm]=15 [etcd]=15 [crane]=10 [java]=130 [cluster]=60)
declare -A source_of=()
if command -v micromamba >/dev/null; then seconds_of[kubernetes]=10 source_of[kubernetes]=conda-forge; fi

# Sets missing_tools, and java_began if the Java programs have to be built.
announce_plan() {
  local missing='' family
  [ ${#built_tools[@]} = 0 ] || missing=$("$tools" --quick --missing "${built_tools[@]}")
  read -ra missing_tools <<<"${missing//$'\n'/ }"
  # Who comes first compiles the client libraries of Kubernetes.
  if [[ $missing != *kubernetes* || -n ${source_of[kubernetes]:-} ]]; then
    for family in coredns helm; do
      if [[ $missing == *$family* ]]; then seconds_of[$family]=80 && break; fi
    done
  fi
  java_began=''
  artifacts_are_current || java_began=$EPOCHSECONDS
  [ -n "$missing$java_began" ] || return 0
  say "These components must be built first, and are cached for later runs. With $(nproc) cores: $(time_left "${missing_tools[@]}")."
  [ -z "$java_began" ] || plan_row java "Coxswain and its images (Maven)"
  for family in "${missing_tools[@]}"; do plan_row "$family" "$family (${source_of[$family]:-Go})"; done
  plan_row cluster "installing the operator and starting the example"
  say "(Estimates for 2 cores. The builds run in parallel; a slow network adds time.)"
  if [[ $missing == *kubernetes* && -z ${source_of[kubernetes]:-} ]]; then
    say "With micromamba on the PATH, Kubernetes is downloaded from conda-forge instead of built, which is faster."
  fi
}

plan_row() { # PIECE TEXT
  local seconds=${seconds_of[$1]:-2}
  printf '  %2d:%02d  %s\n' $((seconds / 60)) $((seconds % 60)) "$2" >&2
}

# The Go builds share the cores with Maven, which keeps one and a third of them busy.
time_left() { # FAMILY...: those still to build; the first is at `percent`
  local family go=0 java=0 all
  for family; do go=$((go + ${seconds_of[$family]:-2})); done
  [ $# = 0 ] || go=$((go - ${seconds_of[$1]:-2} * ${percent:-0} / 100))
  if [ -n "$java_began" ] && [ ! -e "$images/built-from" ]; then
    java=$((seconds_of[java] - (EPOCHSECONDS - java_began) / 2))
    java=$((java > 30 ? java : 30))
  fi
  all=$(((go + java * 2 / 3) * 2 / $(nproc)))
  echo "about $((((all > java ? all : java) + seconds_of[cluster] + 30) / 60)) min left"
}

build_tools() {
  local line percent
  set -- "${missing_tools[@]}"
  while [ $# -gt 0 ]; do
    percent=0
    "$tools" --quick "$1" 2>&1 >/dev/null | while read -r line; do
      if [[ $line =~ :\ ([0-9]+)\ %\ of ]]; then percent=${BASH_REMATCH[1]}; fi
      case $line in
        "go: downloading "*) ;;
        "$1 "*": built in "*) step "$line" ;;
        "$1 "*) step "$line; $(time_left "$@")" ;;
        *) say "$line" ;;
      esac
    done
    shift
  done
}
