using ActorDist.Cluster.Backups;
using ActorDist.Cluster.Backups.Parts;
using ActorDist.Cluster.Registers;
using ActorDist.Cluster.Registers.Replication;
using ActorDist.Cluster.Tests.Registers;
using ActorDist.Core.Consensus;
using Microsoft.Extensions.DependencyInjection;
using Xunit;

namespace ActorDist.Cluster.Tests.Backups;

public sealed class RestoreNotesSpec
{
    [Fact]
    public async Task A_write_of_restore_progress_with_an_unknown_outcome_is_retried_a_limited_number_of_times()
    {
        await using var nodes = await RegisterNodes.StartAsync(1, TestContext.Current.CancellationToken);
        var registers = new LostAnswers(nodes["n1"].Consensus) { Left = 1 };
        var notes = new RestoreNotes(registers, nodes["n1"].Part<ReplicaEngine>());

        await notes.AddAsync(notes.Begun("tags"));
        Assert.True(await notes.HasAsync(notes.Begun("tags")));

        registers.Left = 100;
        await Assert.ThrowsAsync<BackupException>(() => notes.AddAsync(notes.Ended("tags")));
    }

    [Fact]
    public async Task A_process_that_has_seen_the_end_of_a_restore_serves_after_a_return_without_a_majority()
    {
        var cancel = TestContext.Current.CancellationToken;
        var memory = new RestoreMemory();
        var settings = RegisterNodes.Settings with { AwaitsRestore = true };
        await using var nodes = await RegisterNodes.StartAsync(2, settings, services => services.AddSingleton(memory), cancel);
        var notes = new RestoreNotes(nodes["n1"].Consensus, nodes["n1"].Part<ReplicaEngine>());
        await notes.AddAsync(notes.Opened);
        await nodes.StopAsync("n2");
        await nodes.StartAsync("n2", cancel);
        await Eventually.HoldsAsync(() => memory.IsRestored);
        await nodes.StopAsync("n2");
        await nodes.StopAsync("n1");

        var alone = await nodes.StartApartAsync("n2", cancel);

        Assert.False(alone.Part<ConsensusClient>().AwaitsRestore);
    }

    private sealed class LostAnswers(IConsensus registers) : IConsensus
    {
        public int Left { get; set; }

        public async Task<ConsensusAnswer> ExecuteAsync(RegisterKey key, ReadOnlyMemory<byte> body, OperationOptions options)
        {
            var answer = await registers.ExecuteAsync(key, body, options);
            return Left-- > 0 ? answer with { Outcome = new Outcome(OutcomeKind.Unknown, null, default, "its proposer has ended") } : answer;
        }

        public Task<IReadOnlyList<RegisterKey>> ListAsync(string kind, string after, int limit) => registers.ListAsync(kind, after, limit);
    }
}
