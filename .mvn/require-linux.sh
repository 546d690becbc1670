# shellcheck shell=bash
# Ends the script that sources this file unless it runs on Linux with Bash 5. It comes before anything else, so it must work in the
# Bash 3.2 of macOS.

if [ "$(uname -s)" != Linux ]; then
  cat >&2 <<TEXT
error: ${0##*/} needs Linux, because members and their images are built for Linux. This system is $(uname -s).

Only the command line builds here, and it needs a JDK 25:
  ./mvnw -DskipTests package --projects cli --also-make

For the rest, use a container with at least 4 GiB of memory. In the root of the checkout, run three members:
  docker run --rm -it -v "\$PWD:/src" -w /src eclipse-temurin:25-jdk deploy/local/three

Or build the images into deploy/image/target:
  docker run --rm -v "\$PWD:/src" -w /src eclipse-temurin:25-jdk sh -c './mvnw -DskipTests -Dcoxswain.aot=false package && deploy/image/build'

docs/install.md shows how to load them into kind, k3d or minikube, and how to install the chart.
TEXT
  exit 1
fi

if [ "${BASH_VERSINFO[0]}" -lt 5 ]; then
  echo "error: ${0##*/} needs Bash 5 or newer, and this is Bash $BASH_VERSION. Put a newer bash first on the PATH." >&2
  exit 1
fi
