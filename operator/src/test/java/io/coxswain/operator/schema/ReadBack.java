package io.coxswain.operator.schema;

import com.fasterxml.jackson.databind.json.JsonMapper;
import io.coxswain.crd.v1alpha1.StoreClusterStatus;
import io.coxswain.operator.view.ClusterNames;

/// What the operator finds in the next pass of a status that it has written.
public final class ReadBack {
  private static final JsonMapper JSON = new JsonMapper();

  private ReadBack() {}

  public static StoreClusterStatus of(ClusterNames names, StoreClusterStatus written) {
    return StoreClusterReader.parseStatus(names, JSON.valueToTree(written)).status();
  }
}
