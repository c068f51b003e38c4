using ActorDist.Harness.Checking;
using ActorDist.Testbed.Processes;
using ActorDist.Verification.Histories;
using ActorDist.Verification.Histories.Formats;
using ActorDist.Verification.Judgements;
using ActorDist.Verification.Linearizability;
using ActorDist.Verification.Models;
using ActorDist.Verification.Models.CasRegister;
using ActorDist.Verification.Models.KeyValue;

namespace ActorDist.Bench.Checkers;

/// <summary>Logs of one kind from Porcupine's test data.</summary>
/// <param name="Name">The display name.</param>
/// <param name="Model">The model to check them against.</param>
/// <param name="Files">One history each.</param>
internal sealed record RecordedLogs(string Name, string Model, IReadOnlyList<FileInfo> Files)
{
    private const string Registers = "cas-register";
    private static readonly HistoryReading Reading = new(null, FailedCas.Observation, NilRead.Observation);

    /// <summary>Finds the etcd and key-value logs.</summary>
    /// <param name="folder">The test data.</param>
    /// <exception cref="ClusterException">The directories cannot be read.</exception>
    public static IReadOnlyList<RecordedLogs> In(DirectoryInfo folder) =>
    [
        new("Porcupine's etcd logs", Registers, Find(folder, "jepsen", "etcd_*.log")),
        new("Porcupine's key-value logs", "key-value", Find(folder, "kv", "c*.txt")),
    ];

    /// <summary>Times the bare search on parsed operations, then the full check including event conversion and counterexamples.</summary>
    public IEnumerable<CheckerRow> Measure(CheckerTimer timer, CancellationToken cancellation)
    {
        var histories = Files.Select(Read).ToArray();
        var operations = histories.Sum(history => history.Count(each => each.Type == EventType.Invoke));
        var alone = string.Equals(Model, Registers, StringComparison.Ordinal)
            ? Alone(histories, new CasRegisterModel(), new CasRegisterCodec(Reading.FailedCas, Reading.NilRead))
            : Alone(histories, new KeyValueModel(), new KeyValueCodec());
        yield return timer.Measure(Name, "ActorDist, verdict alone", operations, alone);
        yield return timer.Measure(Name, "ActorDist, with witness", operations, () =>
            [.. histories.Select(history => HistoryCheckers.Run(Model, history, Reading, cancellation).Verdict)]);
    }

    private static Func<IReadOnlyList<Verdict>> Alone<TState, TInput, TOutput>(
        IReadOnlyList<HistoryEvent>[] histories, ISequentialModel<TState, TInput, TOutput> model, IOperationCodec<TInput, TOutput> codec)
    {
        var read = histories.Select(history => EventHistory.ToOperations(history, codec).ToArray()).ToArray();
        var search = new PartitionedSearch<TState, TInput, TOutput>(model, SearchBudget.Default);
        return () => [.. read.Select(operations => search.Run(operations))];
    }

    private static FileInfo[] Find(DirectoryInfo folder, string part, string pattern)
    {
        try
        {
            return [.. new DirectoryInfo(Path.Combine(folder.FullName, part)).GetFiles(pattern).OrderBy(file => file.Name, StringComparer.Ordinal)];
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            throw new ClusterException($"--corpora {folder}: {e.Message}", e);
        }
    }

    private static IReadOnlyList<HistoryEvent> Read(FileInfo file)
    {
        try
        {
            return HistoryFile.Read(file.FullName);
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException or FormatException)
        {
            throw new ClusterException($"{file}: {e.Message}", e);
        }
    }
}
