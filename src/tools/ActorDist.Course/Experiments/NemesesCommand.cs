using System.CommandLine;
using ActorDist.Harness.Commands;
using ActorDist.Harness.Nemeses;
using ActorDist.Harness.Runs;

namespace ActorDist.Course.Experiments;

/// <summary><c>lab nemeses</c>.</summary>
internal static class NemesesCommand
{
    /// <summary>Builds the command.</summary>
    public static Command Create() => new Command(
        "nemeses", "List the faults and whether each works on this machine.").WithAction((_, _) =>
    {
        foreach (var nemesis in KnownNemeses.Catalogue)
        {
            Console.WriteLine($"{nemesis.Name,-14} {nemesis.Does}{(nemesis.Alias is null ? "" : $" Alias: {nemesis.Alias}.")}{(nemesis.Draw is null ? " Simulator only." : "")}");
            var lacks = new[] { Worlds.Processes, Worlds.Namespaces }.Select(world => (World: world, Lack: nemesis.Lacks(Machine.Own, world))).ToList();
            if (lacks.TrueForAll(each => each.Lack is not null))
                Console.WriteLine($"{"",-14} unavailable: {lacks[0].Lack}");
            else if (lacks.Find(each => each.Lack is not null) is { Lack: { } lack, World: var world })
                Console.WriteLine($"{"",-14} unavailable with --world {world}: {lack}");
        }

        return Task.FromResult(CommandAction.Done);
    });
}
