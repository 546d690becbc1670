# Argo CD's health check for StoreClusters, as a patch of its ConfigMap:
#
#   kubectl -n argocd patch configmap argocd-cm --type merge --patch-file deploy/gitops/argocd-cm.yaml
data:
  resource.customizations.health.coxswain.dev_StoreCluster: |
    local current = {}
    for _, condition in ipairs(obj.status and obj.status.conditions or {}) do
      if condition.observedGeneration == obj.metadata.generation then
        current[condition.type] = condition
      end
    end
    local function holds(name)
      return current[name] ~= nil and current[name].status == "True"
    end

    local ready = current.Ready
    if ready == nil then
      return {status = "Progressing", message = "Waiting for the operator"}
    end
    local status = "Progressing"
    if holds("Ready") then
      status = "Healthy"
    elseif ready.reason == "QuorumLost" or ready.reason == "SpaceExceeded" then
      status = "Degraded"
    elseif holds("Paused") then
      status = "Suspended"
    elseif holds("Stalled") then
      status = "Degraded"
    end
    return {status = status, message = ready.message}
