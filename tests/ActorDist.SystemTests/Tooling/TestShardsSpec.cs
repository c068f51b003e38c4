using Xunit;

namespace ActorDist.SystemTests.Tooling;

/// <summary>test-shards.sh, in a checkout of its own.</summary>
public sealed class TestShardsSpec : IDisposable
{
    private readonly TemporaryDirectory _checkout = new();

    public TestShardsSpec()
    {
        Directory.CreateDirectory(_checkout["scripts/dev"]);
        Directory.CreateDirectory(_checkout["tests"]);
        File.Copy(Path.Combine(Script.Root, "scripts/dev/test-shards.sh"), Shards);
        File.WriteAllText(Times, "# Seconds\nA.Long\t100\nA.Medium\t60\nA.Removed\t500\nA.Short\t35\n");
    }

    private string Shards => _checkout["scripts/dev/test-shards.sh"];

    private string Times => _checkout["tests/full-tier-times.tsv"];

    public void Dispose() => _checkout.Dispose();

    [Theory]
    [InlineData(1, "A.Long\n")]
    [InlineData(2, "A.Medium\nA.Short\nA.New\n")]
    public async Task Shards_take_equally_long_and_include_classes_without_a_record(int shard, string classes)
    {
        const string Methods = "A.Long.First A.Long.Second A.Medium.Test A.New.Test A.Short.Test";

        var result = await Script.RunAsync("/bin/sh", _checkout.Path, "-c", $"printf '%s\\n' {Methods} | \"$0\" {shard} 2", Shards);

        Assert.Equal(classes, result.Output);
    }

    [Fact]
    public async Task Recording_updates_only_the_classes_that_passed()
    {
        var run = Directory.CreateDirectory(_checkout["1-full-1"]).FullName;
        string[] timings =
        [
            "2.00\tPass\tA.Long.First(page: \"a.md\")\t",
            "1.50\tPass\tA.Long.Second\t",
            "1.00\tPass\tA.Medium.First\t",
            "9.00\tFail\tA.Medium.Second\tbroken",
        ];
        await File.WriteAllLinesAsync(Path.Combine(run, "timings.tsv"), timings, TestContext.Current.CancellationToken);

        await Script.RunAsync(Shards, _checkout.Path, "--record", run);

        Assert.Equal(["# Seconds", "A.Long\t3.5", "A.Medium\t60.0", "A.Removed\t500.0", "A.Short\t35.0"], File.ReadLines(Times));
    }
}
