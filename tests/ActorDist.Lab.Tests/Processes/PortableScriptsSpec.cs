using System.Text.RegularExpressions;
using Xunit;

namespace ActorDist.Lab.Tests.Processes;

/// <summary>The scripts of the demo, the tutorials and the default tests must run with the bash 3.2 and BSD tools of macOS.</summary>
public sealed class PortableScriptsSpec
{
    private static readonly string[] Scripts =
    [
        "build-archive.sh", "demo.sh", "cluster.sh", "lab.sh", "pbm", "build-lab.sh", "precompile.sh", "try-packages.sh", "test.sh",
        "dev/test-report.sh", "dev/test-shards.sh", "dotnet-root.env",
    ];

    [Theory]
    [InlineData(@"\b(mapfile|readarray|coproc|wait -n|(declare|local) -[An])\b|\$\{\w+(,|\^)|&>>|\|&", "requires bash 4")]
    [InlineData(@"(?s)\b(?<array>\w+)=\(\).*(?<!\+)""\$\{\k<array>\[@\]\}""", "bash 3.2 treats an empty array as unset")]
    [InlineData(@"\$\? -gt 128", "read returns 1 after a timeout in bash 3.2")]
    [InlineData(@"=~ [^$]", "keep the pattern in a variable, because bash versions parse it differently")]
    [InlineData(@"sed .*/p\}", "BSD sed requires a semicolon before }")]
    [InlineData(@"(?<!-)\b(realpath|readlink -f|nproc|timeout -|setsid|xargs -r|sed -[iu]|grep -P|stat -c|date -d|paste -sd,\))", "GNU only")]
    public void Should_avoid_constructs_that_fail_on_macOS(string pattern, string reason) => Assert.All(Scripts, script =>
    {
        var text = File.ReadAllText(Path.Combine(AppContext.BaseDirectory, "../../../../scripts", script));
        Assert.False(Regex.IsMatch(text, pattern, RegexOptions.None, TimeSpan.FromMinutes(1)), reason);
    });
}
