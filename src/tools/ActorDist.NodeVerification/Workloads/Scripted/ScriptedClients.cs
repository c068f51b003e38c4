using System.Collections.Concurrent;
using ActorDist.Verification.Judgements;

namespace ActorDist.NodeVerification.Workloads.Scripted;

/// <summary>Clients that each own their objects, so that a model can check every answer.</summary>
/// <param name="place">The cluster.</param>
/// <param name="clients">The number of clients.</param>
/// <param name="scripts">Each draws operations on new objects and compares the answers with its model. The clients take turns through them.</param>
internal sealed class ScriptedClients(WorkloadPlace place, int clients, params Func<Script, Task>[] scripts) : ISoakWorkload
{
    private readonly ConcurrentQueue<Script> _played = new();
    private int _started = place.Chance(0).Next(scripts.Length);

    public ClientHistory History { get; init; } = place.History(clients);

    public IReadOnlyList<string> Kinds { get; } = [Script.Function];

    public bool NeedsMajorityOnly => false;

    public bool HasFailed => Findings.HasFailed;

    private ModelFindings Findings => LazyInitializer.EnsureInitialized(ref field, () => new ModelFindings(History));

    /// <summary>Only an answer that was compared with the model shows progress.</summary>
    public long AnsweredOf(string kind) => Findings.Checks;

    public Task RunAsync(CancellationToken stop) => place.EachAsync(clients, Script.Think, (client, random) => PlayAsync(client, random, stop), stop);

    public async Task FinishAsync(CancellationToken cancellation)
    {
        foreach (var script in _played.TakeWhile(_ => !HasFailed))
            await UntilEndedAsync(script.FinishAsync(cancellation));
    }

    public async Task<string?> ResumeAsync(RestorePoint point) =>
        (await Task.WhenAll(_played.Select(script => script.ResumeAsync(point)))).OfType<string>().FirstOrDefault();

    public async Task<string?> CheckRestoredAsync(RestorePoint point) =>
        (await Task.WhenAll(_played.Select(script => script.CheckRestoredAsync(point)))).OfType<string>().FirstOrDefault();

    public IEnumerable<Judgement> Judge() => [Findings.Judge(isComplete: !_played.Any(script => script.GaveUp))];

    private Task PlayAsync(int client, ClientRandom random, CancellationToken stop)
    {
        var number = Interlocked.Increment(ref _started);
        var script = new Script(place, History, Findings, client, random, $"{place.Prefix}-{number}", stop);
        _played.Enqueue(script);
        return UntilEndedAsync(RunScriptAsync());

        async Task RunScriptAsync()
        {
            await scripts[number % scripts.Length](script);
            if (!script.ChecksRestore)
                script.Require(condition: false, "the script checks no restored data. Call Track or AfterRestore");
        }
    }

    private static async Task UntilEndedAsync(Task script)
    {
        try
        {
            await script;
        }
        catch (ScriptEndedException)
        {
            // The history or the findings have the cause. The next script starts with new objects.
        }
    }
}

/// <summary>The model no longer knows the state of a script's objects.</summary>
internal sealed class ScriptEndedException : Exception;
