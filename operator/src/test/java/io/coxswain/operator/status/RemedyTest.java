package io.coxswain.operator.status;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The steps that messages name. [RemediesAreAcceptedTest] applies them on a real API server.
class RemedyTest {
  private static final Map<String, Remedy> REMEDIES =
      Remedy.all().collect(Collectors.toMap(Remedy::title, remedy -> remedy));

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          default quota         | {spec:{storage:{size:2Gi}}}
          largest default quota | {spec:{store:{quota:16Gi}}}
          small quota           | {spec:{store:{quota:400Mi}}}
          quota near its limit  | {spec:{store:{quota:512Mi}}}
          quota at its limit    | {spec:{storage:{size:1908Mi},store:{quota:953Mi}}}
          hibernation           | --replicas=3
          pause                 | {spec:{paused:false}}
          downgrade             | {spec:{version:0.1.0}}
          left volumes          | {spec:{storage:{adoptExisting:true}}}
          Hibernating           | --replicas=3
          NoTls                 | {spec:{tls:{allowPlaintext:true}}} {spec:{tls:{allowPlaintext:null}}}
          NoAuth                | {spec:{tls:{allowPlaintext:true}}} {spec:{auth:{enabled:false}}} {spec:{auth:{enabled:true}}}
          """)
  void aMessageNamesItsSteps(String title, String steps) {
    assertThat(REMEDIES)
        .hasEntrySatisfying(
            title,
            remedy ->
                assertThat(
                        remedy.steps().stream()
                            .map(List::getLast)
                            .map(step -> step.replaceAll("--patch=|\"", "")))
                    .as(remedy.message())
                    .containsExactly(steps.split(" ", -1)));
  }
}
