using ActorDist.Corpora;
using ActorDist.Verification.Histories;
using ActorDist.Verification.Histories.Formats;
using ActorDist.Verification.Transactions;
using Xunit;

namespace ActorDist.Verification.Tests.Transactions;

/// <summary>Small histories with known verdicts.</summary>
public sealed class TransactionCorpusTests
{
    [Fact]
    public void Every_history_gets_its_stated_verdict()
    {
        var folder = CorpusFolder.Find("transactions");
        var cases = File.ReadAllLines(Path.Combine(folder, "verdicts.tsv")).Skip(1).Select(line => line.Split('\t')).ToArray();
        Assert.NotEmpty(cases);
        Assert.All(cases, each =>
        {
            using var file = File.OpenText(Path.Combine(folder, each[0]));
            var history = EventHistory.ToOperations(JsonLinesHistory.Read(file), new TransactionCodec());
            var judgement = new ListAppendJudge(each[1]).Judge(history).Judgement;
            Assert.True(string.Equals(judgement.Verdict.ToString(), each[2], StringComparison.OrdinalIgnoreCase), $"{each[0]} {each[1]}: {judgement.Sentence}");
        });
    }
}
