using ActorDist.Cluster.Backups.Parts;
using ActorDist.Cluster.Registers.Replication;
using ActorDist.Core.Consensus;
using ActorDist.Core.Consensus.Accepting;
using ActorDist.Core.StateMachines;
using ActorDist.Core.StateMachines.Acknowledgements;

namespace ActorDist.Cluster.Backups.Snapshots;

/// <summary>Recovers the registers from views of disks. As in a Paxos prepare, the state with the highest accepted ballot wins.</summary>
internal static class SnapshotMerge
{
    /// <summary>Passes each register to <paramref name="write"/> once, with unfinished transactions resolved.</summary>
    /// <returns>The horizon of collected tombstones, which is not written as a register.</returns>
    /// <exception cref="BackupException">A view cannot be read to its end.</exception>
    public static async Task<long> RunAsync(IReadOnlyList<Source> sources, Action<Schema.Entry> write, CancellationToken cancellation)
    {
        var transactions = new UnfinishedTransactions();
        var keyHorizon = 0L;
        while (true)
        {
            cancellation.ThrowIfCancellationRequested();
            await Task.WhenAll(sources.Select(source => source.FillAsync()));
            var pages = sources.Select(source => source.Page).Where(page => page.Count > 0).ToList();
            if (pages.Count == 0)
                break;
            var key = pages.Min(page => page.Peek().Key);
            var newest = pages.Where(page => page.Peek().Key == key).Select(page => page.Dequeue().Record).MaxBy(record => record.Accepted)!;
            var state = RegisterState.Decode(newest.State);
            if (key == KeyHorizonStateMachine.Key)
                keyHorizon = KeyHorizonStateMachine.HorizonIn(state);
            if (!transactions.Defers(key, state))
                Write(key, state);
        }

        foreach (var (key, state) in transactions.Resolve())
            Write(key, state);
        return keyHorizon;

        void Write(RegisterKey key, RegisterState state)
        {
            if (RegisterPart.EntryOf(key, state) is { } entry)
                write(entry);
        }
    }

    /// <summary>The view of one node's disk, read by page number.</summary>
    internal sealed class Source(string node, Func<long, Task<SnapshotReply>> readAsync)
    {
        private long _number;
        private bool _hasEnded;

        public Queue<(RegisterKey Key, RegisterRecord Record)> Page { get; } = [];

        public async Task FillAsync()
        {
            if (_hasEnded || Page.Count > 0)
                return;
            var reply = await readAsync(++_number);
            if (reply.Error.Length > 0)
                throw new BackupException($"The registers of {node} cannot be read: {reply.Error}. Start the backup again.");
            _hasEnded = reply.Registers.Count == 0;
            foreach (var register in reply.Registers)
                Page.Enqueue((new RegisterKey(register.Key), AcceptorEncoding.DecodeRecord(register.Record.Memory)));
        }
    }
}
