using ActorDist.Simulation;
using ActorDist.Simulation.Isolation;
using ActorDist.Simulation.Running;
using ActorDist.Simulation.Scheduling;
using ActorDist.Testbed.Simulation;
using ActorDist.Testbed.Simulation.AkkaBindings;
using ActorDist.Testbed.Simulation.Persistence;
using Akka.Actor;
using Akka.Configuration;

namespace ActorDist.Testbed;

/// <summary>
/// A database server for Akka.Persistence that all nodes share. Requests take virtual time, so a kill can lose a write that is under way.
/// </summary>
public sealed class SimulatedDatabase
{
    /// <summary>The setting that marks an actor system whose plugins were replaced.</summary>
    internal const string Marker = "actordist.simulated-database";

    private const double NemesisFailureRate = 0.3;

    private static readonly TimeSpan RequestTimeout = TimeSpan.FromSeconds(5);

    private readonly List<Machine> _failing = [];
    private readonly List<Machine> _disconnected = [];

    private SimulatedDatabase()
    {
        Failures = NemesisOf("database failures", _failing);
        Partition = NemesisOf("database partition", _disconnected);
    }

    /// <summary>The longest time that a request takes. The default is 30 ms.</summary>
    public TimeSpan MaxLatency
    {
        get;
        set => field = value >= TimeSpan.Zero ? value : throw new ArgumentOutOfRangeException(nameof(value), value, "It must not be negative.");
    } = TimeSpan.FromMilliseconds(30);

    /// <summary>The share of requests that fail, from 0, the default, to 1. Half of the failed writes are stored nevertheless.</summary>
    public double FailureRate
    {
        get;
        set => field = value is >= 0 and <= 1 ? value : throw new ArgumentOutOfRangeException(nameof(value), value, "It must be from 0 to 1.");
    }

    /// <summary>30% of one node's requests fail, as with <see cref="FailureRate"/>.</summary>
    public Nemesis Failures { get; }

    /// <summary>One node cannot reach the database, and its requests time out after 5 s.</summary>
    public Nemesis Partition { get; }

    /// <summary>The number of requests that the simulator has failed.</summary>
    public long FailedRequests { get; private set; }

    /// <summary>The number of events that were stored, including deleted ones.</summary>
    public long StoredEvents => Events.Count;

    internal static SimulatedDatabase? Current { get; private set; }

    /// <summary>The machines that cannot reach the database.</summary>
    internal List<Machine> Disconnected => _disconnected;

    internal Dictionary<(string Plugin, string Id), SimulatedJournal.Table> Journals { get; } = [];

    /// <summary>The events of all journals, in the order in which they were stored. An event's position is its offset in queries.</summary>
    internal List<StoredEvent> Events { get; } = [];

    internal Dictionary<(string Plugin, string Id), List<SimulatedSnapshotStore.Row>> Snapshots { get; } = [];

    /// <summary>
    /// Replaces the journals and snapshot stores of all actor systems that start from now on, whichever plugins they configure. Their
    /// serializers and event adapters stay in use. The queries of Akka.Persistence.Sql read from this database too. Any other read
    /// journal fails the test.
    /// </summary>
    /// <exception cref="InvalidOperationException">The test is not simulated.</exception>
    public static SimulatedDatabase Install()
    {
        SimulatedWorld.RequireActive();
        ActorSystems.Created = system => ReplacePlugins(system, (_, _) => true);
        Interception.Handler = ReadJournals.Intercept;
        return Current = new SimulatedDatabase();
    }

    /// <summary>Like <see cref="Install"/>, but only for some plugins. It gets each one's path and settings.</summary>
    internal static SimulatedDatabase InstallFor(Func<string, Config?, bool> isReplaced)
    {
        var database = Install();
        ActorSystems.Created = system => ReplacePlugins(system, isReplaced);
        return database;
    }

    /// <summary>
    /// Simulates one database request. It first waits in the node, where a crash loses it. Once it is sent, a crash no longer stops it.
    /// </summary>
    internal async Task<T> RequestAsync<T>(Func<T> execute)
    {
        var machine = Machine.Current;
        await Task.Delay(Latency() * 0.6);
        var fails = Random.Shared.NextDouble() < Math.Max(FailureRate, _failing.Contains(machine) ? NemesisFailureRate : 0);
        var (result, travel) = (default(T), Latency() * 0.2);
        var isLost = _disconnected.Contains(machine);
        if (!isLost && (!fails || Random.Shared.Next(2) == 0))
            Scheduler.At(Scheduler.Now + travel, () => result = execute());
        // Delays are rounded down to milliseconds.
        await Task.Delay((2 * travel) + TimeSpan.FromMilliseconds(1));
        isLost |= _disconnected.Contains(machine);
        if (!fails && !isLost)
            return result!;
        FailedRequests++;
        if (!isLost)
            throw new IOException("The simulated database closed the connection. The request may have been executed.");
        await Task.Delay(RequestTimeout);
        throw new TimeoutException("The simulated database did not answer. The request may have been executed.");

        TimeSpan Latency() => MaxLatency * Random.Shared.NextDouble();
    }

    private static void ReplacePlugins(ActorSystem system, Func<string, Config?, bool> isReplaced)
    {
        var config = system.Settings.Config;
        var classes = ConfigurationFactory.ParseString(
            Replace<SimulatedJournal>("akka.persistence.journal", "inmem") + Replace<SimulatedSnapshotStore>("akka.persistence.snapshot-store", "local"));
        if (!classes.HasPath("akka.persistence.journal"))
            return;

        AkkaFields.Override(system.Settings, classes);
        system.Settings.InjectTopLevelFallback($"{Marker} = on");

        string Replace<TPlugin>(string section, string standard)
        {
            var names = config.HasPath(section) ? config.GetConfig(section).AsEnumerable().Where(each => each.Value.IsObject()) : [];
            var paths = names.Select(each => each.Key).Append(standard).Select(name => $"{section}.{name}").Append(config.GetString($"{section}.plugin"));
            return string.Concat(paths.Where(path => !string.IsNullOrEmpty(path) && isReplaced(path, config.GetConfig(path)))
                .Select(path => $"{path}.class = \"{typeof(TPlugin).AssemblyQualifiedName}\"\n"));
        }
    }

    private Nemesis NemesisOf(string name, List<Machine> affected)
    {
        return SimulatedNemesis.Of(name, new MachineFault(BeginAsync), _ => FailedRequests, "no request to the database failed");

        Task<Action> BeginAsync(SimulatedMachine machine, Random random)
        {
            Timeline.Add(machine.Name, $"gets the fault '{name}'");
            affected.Add(machine.Inner);
            return Task.FromResult(() =>
            {
                affected.Remove(machine.Inner);
                Timeline.Add(machine.Name, "reaches the database again");
            });
        }
    }
}
