using System.CommandLine;
using System.Globalization;
using System.Text.Json;
using System.Text.Json.Serialization;
using ActorDist.Harness.Checking;
using ActorDist.Harness.Commands;
using ActorDist.Verification.Histories;
using ActorDist.Verification.Histories.Formats;
using ActorDist.Verification.Judgements;
using ActorDist.Verification.Linearizability;
using ActorDist.Verification.Models.CasRegister;

namespace ActorDist.Lab.Checking;

/// <summary><c>lab judge</c>.</summary>
internal static class CheckHistoryCommand
{
    private const int ExitUnknown = 3;
    private const int ManyEvents = 250_000;

    private static readonly JsonSerializerOptions Json = new(JsonSerializerDefaults.Web)
    {
        Converters = { new JsonStringEnumConverter(JsonNamingPolicy.CamelCase) },
    };

    private static readonly Option<int> MaxSeconds = BoundedOption.Number(
        "--max-seconds", "The time budget of a linearizability or sequential search.", (int)SearchBudget.Default.Time.TotalSeconds, 1, 1_000_000);

    private static readonly Option<int> MaxMemory = BoundedOption.Number(
        "--max-memory-mib", "The memory budget of that search, not counting the history.", (int)(SearchBudget.Default.MemoryBytes >> 20), 1, 32_768);

    private static readonly Option<int?> MaxSteps = BoundedOption.Optional(
        "--max-million-steps", "The step budget of a search (default: 100 for transactions, otherwise unlimited).", 1, 1_000_000);

    /// <summary>Builds the command.</summary>
    public static Command Create()
    {
        var file = new Argument<FileInfo>("file")
        {
            Description = "The history: JSON, EDN or a Jepsen log, optionally gzipped. The format is detected from the content.",
        };
        var model = new Option<string>("--model") { Description = $"The model to check: {string.Join(", ", HistoryCheckers.Names)}.", Required = true };
        model.HelpName = "name";
        model.AcceptOnlyFromAmong([.. HistoryCheckers.Names]);
        var initial = new Option<string>("--initial") { Description = "The initial value of the registers, an integer or text (default: none)." };
        var failedCas = new Option<FailedCas>("--failed-cas")
        {
            Description = "The meaning of a failed cas: it saw another value (Observation), "
                + "it proves nothing (NeverHappened, as in Jepsen), or its Maelstrom error says which (ByError).",
            DefaultValueFactory = _ => FailedCas.NeverHappened,
        };
        var nilRead = new Option<NilRead>("--nil-read")
        {
            Description = "The meaning of a nil read: the register was empty (Observation), or the value was not recorded (NotRecorded).",
            DefaultValueFactory = _ => NilRead.Observation,
        };
        var total = new Option<long?>("--total") { Description = "For bank: the sum of all balances (default: the sum of the first read)." };
        var negative = new Option<bool>("--allow-negative-balances") { Description = "For bank: balances may be negative." };
        var json = new Option<bool>("--json") { Description = "Print the result as one JSON object." };
        return new Command(
            "judge",
            "Check a Jepsen-style history against a model. Exit codes: 0 held, 1 violated, 2 unreadable history, 3 unknown. "
            + "Examples: lab.sh judge history.jsonl --model cas-register; lab.sh judge history.edn --model serializable --json")
        {
            file, model, initial, failedCas, nilRead, total, negative, MaxSeconds, MaxMemory, MaxSteps, json,
        }.WithAction((parsed, cancellation) =>
        {
            var isInteger = long.TryParse(parsed.GetValue(initial), CultureInfo.InvariantCulture, out var integer);
            var reading = new HistoryReading(isInteger ? integer : null, parsed.GetValue(failedCas), parsed.GetValue(nilRead))
            {
                InitialText = isInteger ? null : parsed.GetValue(initial),
                Total = parsed.GetValue(total),
                AllowsNegativeBalances = parsed.GetValue(negative),
                Budget = BudgetOf(parsed),
            };
            return RunAsync(parsed.GetRequiredValue(file), parsed.GetRequiredValue(model), reading, parsed.GetValue(json), cancellation);
        });
    }

    private static SearchBudget BudgetOf(ParseResult parsed) => new(
        TimeSpan.FromSeconds(parsed.GetValue(MaxSeconds)),
        (parsed.GetValue(MaxSteps) * 1_000_000L) ?? SearchBudget.Default.Steps,
        (long)parsed.GetValue(MaxMemory) << 20);

    private static IReadOnlyList<HistoryEvent> Read(FileInfo file, CheckProgress progress) =>
        HistoryFile.ReadCompact(File.ReadAllBytes(file.FullName), progress.Read);

    private static async Task<int> RunAsync(FileInfo file, string model, HistoryReading reading, bool json, CancellationToken cancellation)
    {
        Judgement judgement;
        try
        {
            await using var progress = new CheckProgress(Console.Error.WriteLine, TimeSpan.FromSeconds(2));
            var events = Read(file, progress);

            // Collect the file's bytes, which are no longer needed. Otherwise they would add their whole size to the peak memory of the
            // check.
            if (events.Count > ManyEvents)
                GC.Collect(GC.MaxGeneration, GCCollectionMode.Aggressive, blocking: true, compacting: true);
            progress.BeginCheck(events.Count(each => each.Type == EventType.Ok));
            judgement = HistoryCheckers.Run(model, events, reading with { Budget = reading.Budget with { Progress = progress.Advance } }, cancellation);
        }
        catch (Exception e) when (e is FormatException or IOException or UnauthorizedAccessException or ArgumentException)
        {
            await Console.Error.WriteLineAsync($"error: {file}: {e.Message}");
            return CommandAction.BadUsage;
        }
        catch (Exception e) when (e is not OperationCanceledException)
        {
            // A checker crash must not look like a violation, which is exit code 1.
            await Console.Error.WriteLineAsync($"error: the {model} checker crashed, so {file} was not checked. Please report this with the file.\n{e}");
            return ExitUnknown;
        }

        Option? exhausted = judgement.Reason switch
        {
            UnknownReason.TimeBudget => MaxSeconds,
            UnknownReason.MemoryBudget => MaxMemory,
            UnknownReason.StepBudget => MaxSteps,
            _ => null,
        };
        if (exhausted is not null)
            judgement = judgement with { Sentence = $"{judgement.Sentence} Raise the budget with {exhausted.Name}." };
        if (json)
            Console.WriteLine(JsonSerializer.Serialize(judgement, Json));
        else
            Print(judgement);
        return judgement.Verdict switch
        {
            Verdict.Held => CommandAction.Done,
            Verdict.Violated => CommandAction.Failed,
            _ => ExitUnknown,
        };
    }

    private static void Print(Judgement judgement)
    {
        Console.WriteLine($"{judgement.Property} {judgement.Verdict.ToString().ToLowerInvariant()}: {judgement.Sentence}");
        foreach (var each in judgement.Witness)
            Console.WriteLine($"  process {each.Process}  {each.Call} to {each.Return?.ToString() ?? "never"}  {each.Text}");
        Console.WriteLine($"{judgement.Operations} operations, {judgement.UnknownOperations} of unknown outcome");
    }
}
