using ActorDist.Cluster.Registers;
using ActorDist.Cluster.Tests.Registers.Palettes;
using ActorDist.Core.Consensus;
using ActorDist.Node.Capabilities.Cluster;
using Xunit;

namespace ActorDist.Node.Tests.Http;

public sealed class QuorumProbeTests
{
    private readonly Answers _answers = new();
    private readonly InMemoryReplicas _replicas = new();
    private readonly QuorumProbe _probe;

    public QuorumProbeTests() => _probe = new QuorumProbe(_answers, _replicas, TimeProvider.System);

    [Fact]
    public async Task Concurrent_probes_share_one_quorum_read()
    {
        _answers.Next = Task.FromResult(Answer(OutcomeKind.Done));
        var faults = await Task.WhenAll(Enumerable.Range(0, 100).Select(_ => _probe.FaultAsync()));
        Assert.All(faults, Assert.Null);
        Assert.Equal(1, _answers.Reads);
    }

    [Fact]
    public async Task Before_the_bootstrap_the_probe_reports_the_reason_without_reading()
    {
        _replicas.View = _replicas.View with { WaitingFor = "2 of 3 nodes are here" };
        Assert.Equal("2 of 3 nodes are here.", await _probe.FaultAsync());
        Assert.Equal(0, _answers.Reads);
    }

    [Fact]
    public async Task A_failed_read_is_reported_and_retried_a_second_later()
    {
        _answers.Next = Task.FromResult(Answer(OutcomeKind.Failed, "1 of 3 replicas answered"));
        Assert.Contains("1 of 3 replicas answered", await _probe.FaultAsync(), StringComparison.Ordinal);
        _answers.Next = Task.FromResult(Answer(OutcomeKind.Done));
        Assert.NotNull(await _probe.FaultAsync());
        await Task.Delay(TimeSpan.FromSeconds(1.1), TestContext.Current.CancellationToken);
        Assert.Null(await _probe.FaultAsync());
    }

    [Fact]
    public async Task Should_not_wait_long_for_a_quorum_that_is_silent()
    {
        _answers.Next = new TaskCompletionSource<ConsensusAnswer>().Task;
        var fault = await _probe.FaultAsync().WaitAsync(TimeSpan.FromSeconds(20), TestContext.Current.CancellationToken);
        Assert.Contains("within 1 s", fault, StringComparison.Ordinal);
    }

    private static ConsensusAnswer Answer(OutcomeKind kind, string? reason = null) =>
        new(new Outcome(kind, null, default, reason), Age: null, LastQuorumContact: null);

    /// <summary>Answers every command as the test says.</summary>
    private sealed class Answers : IConsensus
    {
        public int Reads { get; private set; }

        public Task<ConsensusAnswer> Next { get; set; } = null!;

        public Task<ConsensusAnswer> ExecuteAsync(RegisterKey key, ReadOnlyMemory<byte> body, OperationOptions options)
        {
            Reads++;
            return Next;
        }

        public Task<IReadOnlyList<RegisterKey>> ListAsync(string kind, string after, int limit) => throw new NotSupportedException();
    }
}
