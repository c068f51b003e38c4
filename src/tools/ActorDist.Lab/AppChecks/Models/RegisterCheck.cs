using ActorDist.Harness.Runs;
using ActorDist.Verification.Histories;
using ActorDist.Verification.Judgements;
using ActorDist.Verification.Linearizability.Zones;
using ActorDist.Verification.Models.CasRegister;
using RegisterOperation = ActorDist.Verification.Histories.Operation<
    ActorDist.Verification.Models.CasRegister.CasRegisterInput,
    ActorDist.Verification.Models.CasRegister.CasRegisterOutput>;

namespace ActorDist.Lab.AppChecks.Models;

/// <summary>Each write replaces the value. The values are unique, so <see cref="ZoneJudge"/> decides without a search.</summary>
internal sealed class RegisterCheck : ICheckModel
{
    public string Claim => "Each read returns the value of the latest write.";

    public bool MayLag => false;

    public Violation? Judge(AuditedKey key)
    {
        if (key.Reads.FirstOrDefault(read => read.Values.Count > 1) is { } several)
            return new Violation(ViolationKind.Wrong, $"A read has several values: {Describe(key, several)}.", [StepOf(key, several)]);

        // Each operation has its own process, whose number is its index.
        var reads = key.Reads.Select((read, index) => ToOperation(read, key.Writes.Count + index));
        var judgement = new ZoneJudge().Judge([.. key.Writes.Select(ToOperation), .. reads]);
        if (judgement.Verdict == Verdict.Held)
            return null;
        if (judgement.Verdict == Verdict.Unknown)
            return judgement.Reason == UnknownReason.NothingTested ? null : throw new InvalidOperationException(judgement.Sentence);

        var processes = judgement.Witness.Select(operation => operation.Process).ToLookup(process => process < key.Writes.Count);
        var writes = processes[true].Select(index => key.Writes[index]).ToList();
        var shown = processes[false].Select(process => key.Reads[process - key.Writes.Count]).OrderBy(read => read.To).ToList();
        var steps = writes.SelectMany(Story.Of).Concat(shown.Select(read => StepOf(key, read))).ToList();

        // Values rise with time, so the read with the lowest is the one that went back.
        var stale = shown.OrderBy(read => read.Values.Sum()).ThenByDescending(read => read.To).First();
        var wasResent = writes.Exists(write => write.Attempts.Count > 1);
        var isGone = key.FinalReads.Count > 0 && key.FinalReads.All(read => read.Values.SequenceEqual(stale.Values));
        var kind = isGone && !wasResent ? ViolationKind.Lost : ViolationKind.Stale;
        var cause = wasResent ? " A retried write takes effect twice, unless the application recognizes its {id}." : "";
        return new Violation(kind, $"A read does not have the latest write: {Describe(key, stale)}.{cause}", steps)
        {
            Write = writes.MaxBy(write => write.Value),
        };
    }

    private static string Show(CheckedRead read) => read.Values.Count == 0 ? "no value" : string.Join(" and ", read.Values);

    private static string Describe(AuditedKey key, CheckedRead read) => $"{key.Route} returned {Show(read)}";

    private static RunEvent StepOf(AuditedKey key, CheckedRead read) => Story.Of(read, key.Route, $"with {Show(read)}");

    private static RegisterOperation ToOperation(CheckedWrite write, int process)
    {
        var written = new RegisterOperation(
            "", process, CasRegisterInput.Write(write.Value), CasRegisterOutput.Done, AuditedKey.Ticks(write.From), 0, OperationOutcome.Ok);
        return write.Acknowledgement is { } reply ? written with { Return = AuditedKey.Ticks(reply.To) } : written.AsUnknown();
    }

    private static RegisterOperation ToOperation(CheckedRead read, int process)
    {
        var found = CasRegisterOutput.Found(read.Values is [var value] ? value : null);
        return new RegisterOperation(
            "", process, CasRegisterInput.Read(), found, AuditedKey.Ticks(read.From), AuditedKey.Ticks(read.To), OperationOutcome.Ok);
    }
}
