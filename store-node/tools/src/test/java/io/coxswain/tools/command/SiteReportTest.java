package io.coxswain.tools.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.api.admin.DescribeResponse;
import io.coxswain.api.site.Site;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SiteReportTest {
  /// One voter for each letter, in the site of that name. A hyphen is a voter without a site.
  private static DescribeResponse.Builder cluster(String sites) {
    DescribeResponse.Builder described = DescribeResponse.newBuilder();
    for (int id = 1; id <= sites.length(); id++) {
      described.getMembershipBuilder().addMembersBuilder().setID(id).setName("m" + id);
      String site = sites.substring(id - 1, id);
      if (!site.equals("-")) {
        described
            .getMembershipBuilder()
            .addSitesBuilder()
            .setMemberId(id)
            .setSite(Site.newBuilder().setName(site));
      }
    }
    return described;
  }

  @ParameterizedTest
  @CsvSource({
    "aabbc, survives the loss of any one site",
    "aaabb, loses its quorum if a fails",
    "aabb, loses its quorum if a or b fails",
    "aabc, loses its quorum if a fails",
    "ab-, because a voter has none"
  })
  void saysWhichSiteTheClusterCannotLose(String sites, String verdict) {
    assertThat(SiteReport.lines(cluster(sites).build()).getFirst()).endsWith(verdict);
  }

  @Test
  void aLearnerDoesNotCountForTheQuorum() {
    DescribeResponse.Builder described = cluster("abc");
    described.getMembershipBuilder().getMembersBuilder(2).setIsLearner(true);
    assertThat(SiteReport.lines(described.build()).getFirst()).endsWith("if a or b fails");
  }

  @Test
  void aClusterWithoutSitesPrintsNothing() {
    assertThat(SiteReport.lines(cluster("---").build())).isEmpty();
  }
}
