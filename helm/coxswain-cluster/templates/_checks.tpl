{{/* Fails for an invalid name, for security settings that would be ignored, and for an upgrade that would delete an etcd. */}}
{{- define "coxswain-cluster.check" -}}
{{- $name := include "coxswain-cluster.name" . -}}
{{- if not (regexMatch "^[a-z]([-a-z0-9]{0,38}[a-z0-9])?$" $name) -}}
  {{- fail (printf "the StoreCluster's name %s must be a DNS label of at most 40 characters that starts with a letter: set fullnameOverride" $name) -}}
{{- end -}}

{{- $auth := .Values.auth | default dict -}}
{{- $wantsUsers := or $auth.users ($auth.rbac).create ($auth.rbac).enabled ($auth.rbac).rootPassword ($auth.rbac).existingSecret -}}
{{- if and $wantsUsers (not (kindIs "map" .Values.spec.auth)) -}}
  {{- fail "auth.rbac and auth.users have no effect in this chart, so the cluster would accept every client: set spec.tls and spec.auth" -}}
{{- end -}}
{{- $wantsTls := or (hasKey .Values "tls") ($auth.tls).enabled ($auth.client).secureTransport ($auth.peer).secureTransport -}}
{{- if and $wantsTls (not (kindIs "map" .Values.spec.tls)) -}}
  {{- fail "TLS settings outside spec have no effect in this chart, so the cluster would be unencrypted: set spec.tls" -}}
{{- end -}}

{{- if .Release.IsUpgrade -}}
  {{- $existing := lookup "apps/v1" "StatefulSet" .Release.Namespace $name -}}
  {{- if and $existing (not (dig "spec" "selector" "matchLabels" "coxswain.dev/cluster" "" $existing)) -}}
    {{- fail (printf "the StatefulSet %s does not belong to a StoreCluster, and this chart cannot take over its data: import it into a separate release (docs/connect.md)" $name) -}}
  {{- end -}}
{{- end -}}
{{- end -}}
