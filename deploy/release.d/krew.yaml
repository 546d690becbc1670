apiVersion: krew.googlecontainertools.github.com/v1alpha2
kind: Plugin
metadata:
  name: coxswain
spec:
  version: v@version@
  shortDescription: Look into and operate Coxswain StoreClusters
  description: |
    Shows how the members of a StoreCluster are, says what is wrong and what
    to do about it, and asks the operator for restarts, backups and restores.
  caveats: |
    This plugin needs Java 25 or newer.
  platforms:
    - selector:
        matchExpressions:
          - {key: os, operator: In, values: [linux, darwin]}
      uri: @uri@
      sha256: "@sha256@"
      files:
        - {from: coxswain/*, to: .}
      bin: bin/kubectl-coxswain
