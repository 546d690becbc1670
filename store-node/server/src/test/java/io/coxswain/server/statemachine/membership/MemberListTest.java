package io.coxswain.server.statemachine.membership;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coxswain.api.membership.Attributes;
import io.coxswain.api.site.Site;
import io.coxswain.raft.Bytes;
import io.coxswain.raft.ConfChange;
import io.coxswain.raft.ConfChange.Kind;
import io.coxswain.raft.ConfState;
import io.coxswain.server.statemachine.contract.Membership.Member;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;

class MemberListTest {
  private ConfState conf = new ConfState(0, List.of(), List.of());
  private MemberList list = MemberList.EMPTY;
  private long index;

  private void commit(Kind kind, ConfigChangeContext context) {
    ConfChange change = new ConfChange(kind, context.memberId(), context.encode());
    index++;
    list = list.withChange(conf, change, index);
    conf = conf.withChange(change, index);
  }

  private static ConfigChangeContext context(long id, String url) {
    return new ConfigChangeContext(id, List.of(url), false, "", false, 1, 7);
  }

  @Test
  void livesThroughAMembersLife() {
    commit(Kind.ADD_VOTER, ConfigChangeContext.ofInitialMember(1, List.of("http://a:1")));
    commit(
        Kind.ADD_LEARNER,
        new ConfigChangeContext(-2, List.of("http://b:1"), true, "", false, 1, 8));
    Site east = Site.newBuilder().setName("east").setRole(Site.Role.PREFERRED).build();
    list =
        list.withAttributes(
            -2,
            Attributes.newBuilder()
                .setName("b")
                .addClientUrls("http://b:2")
                .setCoxswainSite(east)
                .build());
    assertThat(list.members()).hasSize(2);
    assertThat(list.countMembersInSameSite(-2)).isEqualTo(1);
    assertThat(list.countMembersInSameSite(7)).isZero();
    commit(Kind.ADD_VOTER, new ConfigChangeContext(-2, List.of(), false, "", true, 1, 9));
    commit(Kind.UPDATE, context(-2, "http://c:1"));

    assertThat(list.members())
        .containsExactly(
            new Member(1, "", List.of("http://a:1"), List.of(), false),
            new Member(-2, "b", List.of("http://c:1"), List.of("http://b:2"), false, east));
    assertThat(list.index()).isEqualTo(4);

    commit(Kind.REMOVE, context(1, ""));
    assertThat(list.contains(1)).isFalse();
    assertThat(list.isRemoved(1)).isTrue();
    assertThat(MemberList.decode(list.encode())).isEqualTo(list);
  }

  @Test
  void aChangeWithoutEffectChangesNothing() {
    commit(Kind.ADD_VOTER, context(1, "http://a:1"));
    MemberList before = list;

    commit(Kind.ADD_VOTER, context(1, "http://z:1"));
    commit(Kind.REMOVE, context(1, ""));
    commit(Kind.UPDATE, context(5, "http://z:1"));

    assertThat(list).isEqualTo(before);
    assertThat(list.withAttributes(5, Attributes.newBuilder().setName("x").build()))
        .isEqualTo(before);
  }

  @Test
  void contextsAreEtcdsJson() {
    ConfigChangeContext context =
        new ConfigChangeContext(-1, List.of("http://a:1"), true, "n", false, 3, 4);

    Bytes bytes = context.encode();

    assertThat(new String(bytes.unwrap(), StandardCharsets.UTF_8))
        .isEqualTo(
            "{\"id\":18446744073709551615,\"peerURLs\":[\"http://a:1\"],\"isLearner\":true,"
                + "\"name\":\"n\",\"isPromote\":false,"
                + "\"coxswainProposer\":3,\"coxswainRequestId\":4}");
    assertThat(ConfigChangeContext.decode(-1, bytes)).isEqualTo(context);
    assertThat(ConfigChangeContext.decode(9, Bytes.EMPTY).peerUrls()).isEmpty();
    assertThatThrownBy(() -> ConfigChangeContext.decode(9, Bytes.wrap(new byte[] {'{'})))
        .isInstanceOf(IllegalArgumentException.class);
  }
}
