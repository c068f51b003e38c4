using ActorDist.Management.Problems;
using ActorDist.Management.Telemetry;
using Microsoft.Extensions.Logging;
using Xunit;

namespace ActorDist.Cluster.Tests.Problems;

public sealed class ProblemLogTests : ILogger
{
    private static readonly DateTimeOffset Start = DateTimeOffset.UnixEpoch;

    private readonly List<string?> _events = [];

    [Fact]
    public void An_outage_is_logged_once_although_its_line_names_one_entity_after_another()
    {
        var failures = new FailureLog();
        var log = new ProblemLog(this);

        for (var second = 0; second < 120; second++)
        {
            var now = Start.AddSeconds(second);
            if (second < 60)
                failures.AddFailure(FailureKind.Recovery, $"/system/sharding/cart/{second % 7}/{second}", "IOException: offline", now);
            log.Update(failures.Problems(now, _ => false));
        }

        Assert.Equal(["ProblemStarted", "ProblemEnded"], _events);
    }

    [Fact]
    public void A_failed_search_ends_no_problem()
    {
        var log = new ProblemLog(this);
        var stuck = new Problem(ProblemChecks.Stuck, "/user/job", Start, "", "");

        log.Update([stuck]);
        log.Update([new Problem(ProblemChecks.Monitoring, "", Start, "", "")]);
        log.Update([stuck]);

        Assert.Equal(["ProblemStarted", "ProblemStarted", "ProblemEnded"], _events);
    }

    [Fact]
    public void A_metric_has_at_most_100_labels_and_counts_the_rest_as_other()
    {
        var tally = new BoundedTally();

        for (var i = 0; i < 1000; i++)
            tally.Increment($"Type{i}");

        Assert.Equal(101, tally.Read().Length);
        Assert.Contains(KeyValuePair.Create("other", 900L), tally.Read());
    }

    IDisposable? ILogger.BeginScope<TState>(TState state) => null;

    bool ILogger.IsEnabled(LogLevel logLevel) => true;

    void ILogger.Log<TState>(
        LogLevel logLevel, EventId eventId, TState state, Exception? exception, Func<TState, Exception?, string> formatter) =>
        _events.Add(eventId.Name);
}
