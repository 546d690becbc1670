apiVersion: v2
name: crds
description: Coxswain's CRDs. They are in a subchart because only then can a value keep Helm from installing them.
type: application
version: 1.0.0
