using ActorDist.Autoscale.Convergence.Running;
using ActorDist.Autoscale.GroupAccess;
using ActorDist.Autoscale.GroupAccess.Naming;
using ActorDist.Autoscale.Groups;
using ActorDist.Autoscale.Tenants;
using ActorDist.Cluster.Registers;
using ActorDist.Cluster.Tests.Registers;
using ActorDist.Core.Consensus;
using Akka.Actor;
using Xunit;

namespace ActorDist.Autoscale.Tests.Tenants;

public sealed class NameSearchSpec
{
    private const int Groups = 40;

    [Fact]
    public async Task A_name_search_finds_renamed_groups_and_reads_few_groups()
    {
        await using var nodes = await RegisterNodes.StartAsync(
            1,
            TestContext.Current.CancellationToken,
            settings: null,
            new TenantStateMachine(),
            new ScalingGroupStateMachine(),
            new RenameMarkStateMachine());
        var counted = new CountedConsensus(nodes["n1"].Consensus);
        var (names, _) = Client(counted);
        var (otherNames, otherWrites) = Client(nodes["n1"].Consensus);
        var created = await Task.WhenAll(Enumerable.Range(0, Groups).Select(number => otherNames.FindOrCreateAsync($"app-{number}")));
        await names.FindOrCreateAsync("first search");

        var before = counted.Commands;
        await names.FindOrCreateAsync("second search");
        Assert.InRange(counted.Commands - before, 1, 9);

        var renamed = new GroupConfiguration("shop", 0, 0, 10, DeletionOrder.OldestFirst, []);
        await otherWrites.DecideAsync(created[0].Group, key: null, stamp => new GroupCommand.Configure(stamp, renamed));
        Assert.Equal(created[0].Group, (await names.FindOrCreateAsync("shop")).Group);
    }

    private static (GroupNames Names, GroupWrites Writes) Client(IConsensus consensus)
    {
        var time = TimeProvider.System;
        var reads = new GroupReads(consensus);
        var fixedNames = new FixedNames(consensus, reads);
        var convergence = new ConvergenceClient(ActorRefs.Nobody, new(), time);
        var writes = new GroupWrites(consensus, convergence, reads, fixedNames, time);
        return (new GroupNames(new GroupFinder(reads, fixedNames, time), new GroupCreator(consensus, reads, writes, time), time), writes);
    }

    private sealed class CountedConsensus(IConsensus real) : IConsensus
    {
        private int _commands;

        public int Commands => Volatile.Read(ref _commands);

        public Task<ConsensusAnswer> ExecuteAsync(RegisterKey key, ReadOnlyMemory<byte> body, OperationOptions options)
        {
            Interlocked.Increment(ref _commands);
            return real.ExecuteAsync(key, body, options);
        }

        public Task<IReadOnlyList<RegisterKey>> ListAsync(string kind, string after, int limit) => real.ListAsync(kind, after, limit);
    }
}
