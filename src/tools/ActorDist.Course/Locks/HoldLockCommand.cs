using System.CommandLine;
using System.Globalization;
using System.Net;
using ActorDist.Harness.Clients;
using ActorDist.Harness.Commands;
using ActorDist.Testbed.Processes;

namespace ActorDist.Course.Locks;

/// <summary>
/// <c>lab hold-lock</c>: a naive lock holder for pause tests. It keeps writing with its fencing token without checking the lock, so only
/// the fenced resource can stop it.
/// </summary>
internal static class HoldLockCommand
{
    private const int ExitRefused = 3;
    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(50);

    /// <summary>Builds the command.</summary>
    public static Command Create()
    {
        var node = new Option<string>("--node") { Description = "The node's HTTP address, such as http://127.0.0.1:8081/.", Required = true };
        var name = new Option<string>("--name")
        {
            Description = "The name of the lock and of the resource that it protects.",
            Required = true
        };
        var lease = new Option<int>("--lease-ms") { Description = "The session's lease.", DefaultValueFactory = _ => 2000 };
        return new Command(
            "hold-lock",
            "Take a lock and write with its token until the resource refuses it. Exit code 3: refused. "
            + "Example: lab.sh hold-lock --node http://127.0.0.1:8081/ --name x")
        {
            node, name, lease,
        }.WithAction((parsed, cancellation) => RunAsync(
            new Uri(parsed.GetRequiredValue(node)), parsed.GetRequiredValue(name), TimeSpan.FromMilliseconds(parsed.GetValue(lease)), cancellation));
    }

    private static async Task<int> RunAsync(Uri node, string name, TimeSpan lease, CancellationToken cancellation)
    {
        var client = new NodeClient(node);
        var session = await client.OpenSessionAsync(lease, cancellation);
        var grant = await client.RecipeAsync($"lock/{name}", "acquire", new { Session = session, WaitMs = 30_000 }, cancellation);
        if (!grant.IsOk)
            throw new ClusterException($"lock {name}: {grant.Outcome} {grant.Error}");
        Say($"held {grant.Token}");
        for (var renewedAt = Environment.TickCount64; ;)
        {
            var write = await client.RecipeAsync($"fenced/{name}", "put", new { grant.Token, Value = $"by {grant.Token}" }, cancellation);
            if (write.Code == HttpStatusCode.PreconditionFailed)
            {
                Say($"refused {grant.Token}: {write.Error}");
                return ExitRefused;
            }

            if (Environment.TickCount64 - renewedAt > lease.TotalMilliseconds / 3)
            {
                renewedAt = Environment.TickCount64;
                _ = await client.RenewSessionAsync(session, cancellation);
            }

            await Task.Delay(Interval, cancellation);
        }
    }

    private static void Say(string line)
    {
        Console.WriteLine(string.Create(CultureInfo.InvariantCulture, $"{line}"));
        Console.Out.Flush();
    }
}
