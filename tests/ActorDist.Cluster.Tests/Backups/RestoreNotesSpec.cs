using ActorDist.Cluster.Backups;
using ActorDist.Cluster.Backups.Parts;
using ActorDist.Cluster.Registers;
using ActorDist.Cluster.Registers.Replication;
using ActorDist.Cluster.Tests.Registers;
using ActorDist.Core.Consensus;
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
