using ActorDist.Management.Problems;
using ActorDist.Simulation;
using ActorDist.Simulation.Scheduling;
using ActorDist.Testbed.Simulation.AkkaBindings;
using Akka.Actor;
using Akka.Dispatch;

namespace ActorDist.Testbed.Simulation;

/// <summary>Keeps each actor in the process that created its system, even if the test sends it a message directly.</summary>
internal static class ActorSystems
{
    private static readonly Dictionary<ActorSystem, SimulatedProcess> Owners = [];

    /// <summary>Sees each actor system before its first actor runs.</summary>
    public static Action<ActorSystem>? Created { get; set; }

    /// <summary>The machines whose actor systems search for problems from their start.</summary>
    public static HashSet<Machine> Watched { get; } = [];

    public static IEnumerable<ActorSystem> All => Owners.Keys;

    public static SimulatedProcess? OwnerOf(object work)
    {
        if (work is not Mailbox mailbox || AkkaFields.CellOf(mailbox) is not { } cell)
            return null;
        // The first process to schedule one of a system's mailboxes is its creator, because a system schedules its guardians during
        // creation.
        if (Owners.TryAdd(cell.System, Scheduler.Current))
        {
            Created?.Invoke(cell.System);
            if (Watched.Contains(Machine.Current))
                ProblemWatch.Of(cell.System);
        }

        return Owners[cell.System];
    }

    /// <summary>The first actor system of a machine's running process.</summary>
    public static ActorSystem? On(Machine machine) => Owners.FirstOrDefault(each => each.Value.Machine == machine && !each.Value.HasEnded).Key;
}
