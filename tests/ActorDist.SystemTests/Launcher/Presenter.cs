using System.Globalization;
using ActorDist.Harness.Clients;
using ActorDist.Harness.Processes;
using ActorDist.Lab.Cloud.Servers;
using ActorDist.Testbed.Processes;
using Xunit;

namespace ActorDist.SystemTests.Launcher;

/// <summary>Uses one cluster folder as in a live demo: through the scripts, the dashboard's buttons and the load balancer.</summary>
internal sealed class Presenter : IAsyncDisposable
{
    private readonly string _scratch = Directory.CreateTempSubdirectory("actordist-live-").FullName;
    private readonly HttpClient _http = new(new SocketsHttpHandler { UseProxy = false }) { Timeout = TimeSpan.FromMinutes(4) };
    private readonly HashSet<ProcessIdentity> _seen = [];

    public ClusterHome Home => new(Path.Combine(_scratch, "home"));

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    public static void Log(string text) => TestContext.Current.TestOutputHelper?.WriteLine($"{DateTimeOffset.UtcNow:HH:mm:ss} {text}");

    /// <summary>An <c>up</c> command for a cluster that a busy machine does not break.</summary>
    public static string Up(string arguments) =>
        $"cluster.sh up {arguments} --free-ports" + string.Concat(TestProfile.Settings(Downing.OnCrash).Select(each => $" --set {each}"));

    /// <summary>Runs a command that may be rejected, but must not crash.</summary>
    /// <param name="line">Split at its spaces.</param>
    /// <param name="quoted">More arguments, which may contain spaces.</param>
    public async Task<Script.Result> TryAsync(string line, params string[] quoted)
    {
        string[] words = [.. line.Split(' '), .. quoted];
        var variables = new Dictionary<string, string?>(StringComparer.Ordinal) { ["ACTORDIST_HOME"] = Home.Folder };
        var result = await Script.RunAsync($"scripts/{words[0]}", _scratch, variables, words[1..]);
        Log($"$ {line}\n{result.Error}{result.Output}");

        // A quoted line of an application's log is indented.
        Assert.DoesNotContain(result.Error.Split('\n'), each => each.StartsWith("Unhandled exception", StringComparison.Ordinal));
        return result;
    }

    /// <summary>Runs a command that must succeed, and returns all its output.</summary>
    public async Task<string> TypeAsync(string line, params string[] quoted)
    {
        var result = await TryAsync(line, quoted);
        Assert.True(result.ExitCode == 0, $"{line}: {result}");
        return result.Error + result.Output;
    }

    /// <summary>Returns false if the dashboard rejects the button with an explanation.</summary>
    public async Task<bool> PressAsync(string button)
    {
        using var reply = button is "heal"
            ? await _http.DeleteAsync(new Uri(Home.Dashboard!.Http, "lab/partition"), Cancellation)
            : await _http.PostAsync(new Uri(Home.Dashboard!.Http, $"lab/{button}"), content: null, Cancellation);
        Log($"[{button}] {await reply.Content.ReadAsStringAsync(Cancellation)}");
        Assert.True((int)reply.StatusCode is 200 or 409, $"{button}: {reply}");
        return reply.IsSuccessStatusCode;
    }

    public Task<SeenGroup?> WebGroupAsync() => Home.Running[0].Client.GroupAsync("default/web", Cancellation);

    /// <summary>Waits until exactly this many processes answer through the load balancer, and returns them.</summary>
    public async Task<IReadOnlyList<ProcessIdentity>> ServingAsync(int count)
    {
        HashSet<int> pids = [];
        await Eventually.HoldsAsync(AllAnswerAsync, () => $"{count} servers answer, not {pids.Count}", TimeSpan.FromMinutes(2));
        return [.. pids.Select(ProcessIdentity.Of).OfType<ProcessIdentity>()];

        async Task<bool> AllAnswerAsync()
        {
            pids.Clear();
            for (var i = 0; i <= count; i++)
            {
                using var reply = await _http.GetAsync(Home.Cloud!.Spec.Servers!.Balancer, Cancellation);
                var pid = reply.EnsureSuccessStatusCode().Headers.GetValues(WebServerCommand.PidHeader).Single();
                pids.Add(int.Parse(pid, CultureInfo.InvariantCulture));
            }

            return pids.Count == count;
        }
    }

    /// <summary>
    /// The cluster's living processes. On Linux, that is every process that logs to the cluster's folder, whether or not the launcher has
    /// recorded it. Elsewhere it is those whose pid file was seen by an earlier call.
    /// </summary>
    public IReadOnlyList<ProcessIdentity> Processes()
    {
        _seen.UnionWith(Home.Processes.Select(process => process.Identity).OfType<ProcessIdentity>());
        if (OperatingSystem.IsLinux())
        {
            foreach (var entry in Directory.GetDirectories("/proc"))
            {
                var isProcess = int.TryParse(Path.GetFileName(entry), CultureInfo.InvariantCulture, out var pid);
                if (isProcess && LogsToOwnFolder(entry) && ProcessIdentity.Of(pid) is { } process)
                    _seen.Add(process);
            }
        }

        return [.. _seen.Where(process => process.IsAlive)];
    }

    public async ValueTask DisposeAsync()
    {
        await new ClusterControl(Home).KillAllAsync();
        foreach (var process in Processes())
            process.Send(Signal.Kill);
        _http.Dispose();
        NodeLogs.KeepAndDelete(_scratch);
    }

    private bool LogsToOwnFolder(string procEntry)
    {
        var output = new FileInfo(Path.Combine(procEntry, "fd", "1")).LinkTarget ?? "";
        return output.StartsWith(_scratch + "/", StringComparison.Ordinal);
    }
}
