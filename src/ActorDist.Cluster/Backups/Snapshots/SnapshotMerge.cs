using ActorDist.Cluster.Backups.Parts;
using ActorDist.Cluster.Registers.Replication;
using ActorDist.Core.Consensus;
using ActorDist.Core.StateMachines;

namespace ActorDist.Cluster.Backups.Snapshots;

/// <summary>Recovers the registers from views of disks. As in a Paxos prepare, the state with the highest accepted ballot wins.</summary>
internal static class SnapshotMerge
{
    /// <summary>Passes each register to <paramref name="write"/> once, with unfinished transactions resolved.</summary>
    /// <exception cref="BackupException">A view cannot be read to its end.</exception>
    public static async Task RunAsync(IReadOnlyList<Source> sources, Action<Schema.Entry> write, CancellationToken cancellation)
    {
        var transactions = new UnfinishedTransactions();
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
            if (!transactions.Defers(key, state))
                Write(key, state);
        }

        foreach (var (key, state) in transactions.Resolve())
            Write(key, state);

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
