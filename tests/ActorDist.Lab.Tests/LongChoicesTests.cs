using System.CommandLine;
using ActorDist.Tools;
using Xunit;

namespace ActorDist.Lab.Tests;

public sealed class LongChoicesTests
{
    [Theory]
    [InlineData("--help", "Run a simulated cloud")]
    [InlineData("--help", "Benchmarks:")]
    [InlineData("cap --help", "--seed")]
    [InlineData("run --help", "write-skew")]
    [InlineData("soak --help", "power-loss")]
    [InlineData("killmatrix --help", "blind-swap")]
    public void Long_lists_of_choices_do_not_widen_the_columns_of_the_help(string line, string said)
    {
        using var help = new StringWriter();
        Assert.Equal(0, AllCommands.Create().Parse(line).Invoke(new InvocationConfiguration { Output = help }));
        Assert.Contains(said, help.ToString(), StringComparison.Ordinal);
        Assert.DoesNotContain(new string(' ', 60), help.ToString(), StringComparison.Ordinal);
    }
}
