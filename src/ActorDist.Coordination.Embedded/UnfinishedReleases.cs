using System.Collections.Concurrent;
using System.Text;
using ActorDist.Cluster.Storage;
using Akka;
using Akka.Actor;
using Akka.Event;

namespace ActorDist.Coordination.Embedded;

/// <summary>
/// The last members of a stopping cluster have no majority to release their leases. They save those sessions in the data directory, and
/// close them after the next start. If the file is lost, the leases expire as after a crash.
/// </summary>
internal sealed class UnfinishedReleases(ActorSystem system, string folder)
{
    private const string Header = "unreleased-leases 1";
    private const int Parallelism = 64;

    private readonly string _file = Path.Combine(folder, "unreleased-leases");
    private readonly ConcurrentDictionary<string, bool> _inherited = new(StringComparer.Ordinal);
    private readonly LeaseRegistry _leases = LeaseRegistry.Get(system);

    public async Task RunAsync(CancellationToken terminated)
    {
        // The process can exit before a termination callback ends. Saving earlier is safe, because only the next process reads the file.
        CoordinatedShutdown.Get(system).AddTask(CoordinatedShutdown.PhaseBeforeActorSystemTerminate, "save-actordist-leases", () =>
        {
            Save();
            return Task.FromResult(Done.Instance);
        });
        if (!File.Exists(_file))
            return;
        if (await File.ReadAllLinesAsync(_file, terminated) is not [Header, .. var sessions])
            throw new InvalidDataException($"{_file} does not start with '{Header}'. Its leases will expire instead.");
        foreach (var session in sessions)
            _inherited[session] = true;

        var requests = new HedgedRequests(() => [new EmbeddedLockNode(system)], TimeSpan.FromMilliseconds(500));
        var options = new ParallelOptions { MaxDegreeOfParallelism = Parallelism, CancellationToken = terminated };
        await Parallel.ForEachAsync(sessions, options, async (session, cancellation) => await requests.SendAsync(
            async (node, stop) =>
            {
                await node.CloseAsync(session, stop);
                return _inherited.TryRemove(session, out _);
            },
            cancellation));
    }

    private void Save()
    {
        try
        {
            string[] lines = [Header, .. _inherited.Keys, .. _leases.Unreleased<EmbeddedLockNode>()];
            DurableFile.Replace(_file, Encoding.UTF8.GetBytes(string.Join('\n', lines)));
        }
        catch (IOException e)
        {
            system.Log.Warning("Could not write {0}, so unreleased leases must expire: {1}", _file, e.Message);
        }
    }
}
