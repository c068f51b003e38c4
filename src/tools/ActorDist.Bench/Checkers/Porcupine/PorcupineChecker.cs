using System.ComponentModel;
using System.Text.Json;
using ActorDist.Testbed.Processes;
using CliWrap;

namespace ActorDist.Bench.Checkers.Porcupine;

/// <summary>
/// Builds and runs Porcupine, the Go linearizability checker, with a small driver that times it like our own checker. Parsing is excluded
/// from the times.
/// </summary>
internal sealed class PorcupineChecker : IDisposable
{
    private const string Program = "ActorDist.Bench.Checkers.Porcupine.judge.go";
    private static readonly TimeSpan Patience = TimeSpan.FromMinutes(10);
    private static readonly JsonSerializerOptions Format = new(JsonSerializerDefaults.Web) { RespectRequiredConstructorParameters = true };
    private readonly string _folder = Directory.CreateTempSubdirectory("actordist-porcupine-").FullName;

    private PorcupineChecker()
    {
    }

    private string Executable => Path.Combine(_folder, "judge");

    /// <summary>Builds the driver.</summary>
    /// <param name="checkout">A checkout of github.com/anishathalye/porcupine.</param>
    /// <param name="go">The go command.</param>
    /// <param name="cancellation">Cancels the operation.</param>
    /// <exception cref="ClusterException">It could not be built.</exception>
    public static async Task<PorcupineChecker> BuildAsync(DirectoryInfo checkout, string go, CancellationToken cancellation)
    {
        if (!File.Exists(Path.Combine(checkout.FullName, "go.mod")))
            throw new ClusterException($"--porcupine {checkout}: there is no go.mod. Pass a checkout of github.com/anishathalye/porcupine.");
        var judge = new PorcupineChecker();
        try
        {
            await judge.BuildAsync(checkout.FullName, go, cancellation);
            return judge;
        }
        catch
        {
            judge.Dispose();
            throw;
        }
    }

    /// <summary>Times repeated checks of the logs, after one warm-up run.</summary>
    /// <exception cref="ClusterException">Porcupine failed.</exception>
    public async Task<CheckerRow> MeasureAsync(RecordedLogs logs, int runs, CancellationToken cancellation)
    {
        var printed = await RunAsync(Executable, [$"{runs}", logs.Model, .. logs.Files.Select(file => file.FullName)], cancellation);
        var judged = JsonSerializer.Deserialize<CheckResult>(printed, Format)!;
        return new CheckerRow(
            logs.Name, "Porcupine, verdict alone", judged.Count, judged.Operations, judged.Held, judged.Violated, 0, judged.P50Ms, judged.MaxMs,
            Mebibytes: null);
    }

    /// <inheritdoc/>
    public void Dispose() => Directory.Delete(_folder, recursive: true);

    private async Task BuildAsync(string checkout, string go, CancellationToken cancellation)
    {
        using (var source = new StreamReader(typeof(PorcupineChecker).Assembly.GetManifestResourceStream(Program)!))
            await File.WriteAllTextAsync(Path.Combine(_folder, "judge.go"), await source.ReadToEndAsync(cancellation), cancellation);
        await File.WriteAllTextAsync(
            Path.Combine(_folder, "go.mod"),
            $"""
             module judge

             go 1.16

             require github.com/anishathalye/porcupine v0.0.0

             replace github.com/anishathalye/porcupine => {checkout}

             """,
            cancellation);
        await RunAsync(go, ["build", "-mod=mod", "-o", Executable, "."], cancellation);
    }

    private async Task<string> RunAsync(string command, IReadOnlyList<string> arguments, CancellationToken cancellation)
    {
        using var bound = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        bound.CancelAfter(Patience);
        try
        {
            var result = await Tool.ResultOfAsync(Cli.Wrap(command).WithArguments(arguments).WithWorkingDirectory(_folder), bound.Token);
            return result.IsSuccess ? result.StandardOutput : throw new ClusterException($"{command}: {result.StandardError.Trim()}");
        }
        catch (ClusterException e) when (e.InnerException is Win32Exception)
        {
            throw new ClusterException($"{e.Message} Name the go command with --go (Debian: golang-go).", e);
        }
        catch (OperationCanceledException e) when (!cancellation.IsCancellationRequested)
        {
            throw new ClusterException($"{command} did not end within {Patience.TotalMinutes:0} minutes.", e);
        }
    }

    private sealed record CheckResult(int Count, long Operations, int Held, int Violated, double P50Ms, double MaxMs);
}
