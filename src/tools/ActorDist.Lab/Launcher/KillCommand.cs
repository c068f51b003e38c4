using System.CommandLine;
using ActorDist.Harness.Clients;
using ActorDist.Harness.Commands;
using ActorDist.Harness.Processes;
using ActorDist.Lab.Timelines;
using ActorDist.Testbed.Processes;

namespace ActorDist.Lab.Launcher;

/// <summary><c>lab cluster kill</c>.</summary>
internal static class KillCommand
{
    private static readonly TimeSpan OwnerTimeout = TimeSpan.FromSeconds(15);

    public static Command Create()
    {
        var names = new Argument<string[]>("name") { Description = "Nodes such as n1, oldest for the shard coordinator's node, or cloud." };
        var owner = new Option<string?>("--owner") { Description = "Kill the node that owns this request ID.", HelpName = "ID" };
        var noWait = NodeVerbs.NoWaitOption();
        var kill = new Command(
            "kill",
            "Kill nodes with SIGKILL, and show how the others notice and where the request shards restart. "
            + "Examples: cluster.sh kill n2 n3; cluster.sh kill oldest; cluster.sh kill --owner order-1")
        {
            names, owner, noWait,
        };
        kill.Validators.Add(result =>
        {
            var typed = result.GetResult(names)?.Tokens ?? [];
            if (typed.FirstOrDefault(token => token.Value.StartsWith('-')) is { } option)
                result.AddError($"Unrecognized option '{option.Value}'.");
            else if (typed.Count == 0 && result.GetResult(owner) is null)
                result.AddError("Name the nodes to kill, or pass --owner with a request ID.");
        });
        return kill.WithAction(async (parsed, cancellation) =>
        {
            var home = ClusterCommand.OpenHome(parsed);
            var victims = await ChooseAsync(home, parsed.GetValue(names) ?? [], parsed.GetValue(owner), cancellation);
            await using var report = new ChangeReport(home, "kill", victims, isShown: !parsed.GetValue(noWait));
            using (await home.LockAsync(cancellation))
            {
                if (Array.Find(victims, victim => victim.State == NodeState.Ended) is { } dead)
                    throw new ClusterException($"{dead.Name} does not run. Start it with: cluster.sh start {dead.Name}");
                await report.BeginAsync(cancellation);
                await Task.WhenAll(victims.Select(victim => victim.KillAsync(cancellation)));
            }

            var killed = Array.ConvertAll(victims, victim => victim.Name);
            Console.WriteLine((await report.ShowAsync(cancellation))?.AfterKill(killed).ToString() ?? Installation.Current.Hint(
                string.Join(Environment.NewLine, killed.Select(name => $"{name} is dead. Bring it back with: cluster.sh start {name}"))));
            return CommandAction.Done;
        });
    }

    /// <summary>Resolves every name first, so that a mistake in one kills nothing.</summary>
    private static async Task<OwnedProcess[]> ChooseAsync(
        ClusterHome home, string[] names, string? requestId, CancellationToken cancellation)
    {
        if (home.Spec.App is { } app && requestId is not null)
            throw new ClusterException($"Nothing was killed. --owner requires ActorDist nodes, and this cluster runs {app.Name}.");

        var victims = names.Where(name => name is not "oldest").Select(home.Process).ToList();
        var wantsOldest = victims.Count < names.Length;
        if (wantsOldest || requestId is not null)
        {
            if (await Witness.FindAsync(home.Running, cancellation) is not ({ } witness, { OldestName: { } oldest }))
                throw new ClusterException("No member answers, so nothing was killed. Check with: cluster.sh status");
            if (wantsOldest)
                victims.Add(home.Node(oldest));
            if (requestId is not null)
                victims.Add(home.Node(await OwnerAsync(witness, requestId, cancellation)));
        }

        return [.. victims.Distinct().OrderBy(victim => (victim as NodeProcess)?.Spec.Number)];
    }

    private static async Task<string> OwnerAsync(NodeProcess witness, string requestId, CancellationToken cancellation)
    {
        var route = new Uri(witness.Spec.Http, $"v1/requests/{Uri.EscapeDataString(requestId)}");
        var reply = await NodeHttp.SendAsync(HttpMethod.Get, route, body: null, OwnerTimeout, cancellation);
        if (reply.Status == 404)
            throw new ClusterException($"Nothing was killed. Request '{requestId}' has not been submitted. Check the ID.");
        var owner = reply.Text("owner") ?? throw new ClusterException(
            $"Nothing was killed. The owner of '{requestId}' was not found: {(reply.IsDone ? "it is no request ID" : reply.Error)}");
        Console.WriteLine($"{owner} owns {requestId}.");
        return owner;
    }
}
