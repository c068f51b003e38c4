using System.CommandLine;
using ActorDist.Harness.Processes;
using ActorDist.Tools;
using Xunit;

namespace ActorDist.Lab.Tests.Processes;

public sealed class InstallationSpec : IDisposable
{
    private readonly TemporaryDirectory _tools = new();

    private static Installation Checkout => new(AppContext.BaseDirectory) { UsesPowerShell = false };

    private Installation Installed => new(_tools[".store/actordist.lab/0.1.0/actordist.lab.any/0.1.0/tools/net10.0/any/"]);

    public void Dispose() => _tools.Dispose();

    [Fact]
    public void Should_find_the_node_in_a_tool_path_that_is_not_on_PATH()
    {
        var node = _tools[OperatingSystem.IsWindows() ? "actordist.exe" : "actordist"];
        File.WriteAllText(node, "");
        Assert.Equal(node, Installed.Find("ActorDist.Node", "actordist"));
    }

    [Theory]
    [InlineData("Run: cluster.sh start n2", "Run: lab cluster start n2")]
    [InlineData("./scripts/lab.sh run cap; ./scripts/pbm help", "lab run cap; pbm help")]
    [InlineData("demo.sh --stage; demo.sh --nodes 5", "lab stage; lab demo --nodes 5")]
    [InlineData("bench.sh crdt spread; bench.sh quorum", "lab bench-crdt-spread; lab bench-quorum")]
    [InlineData("./lab.sh or my-demo.sh is missing", "./lab.sh or my-demo.sh is missing")]
    public void Should_name_scripts_only_in_a_checkout(string inCheckout, string installed) =>
        Assert.Equal((inCheckout, installed), (Checkout.Hint(inCheckout), Installed.Hint(inCheckout)));

    [Theory]
    [InlineData("./scripts", null, "Run: pbm n4 fault heal; cluster.sh up", "Run: ./scripts/pbm n4 fault heal; ./scripts/cluster.sh up")]
    [InlineData(".", null, "./scripts/lab.sh list shows no pbm command", "./lab.sh list shows no pbm command")]
    [InlineData("/al's code", null, "cluster.sh up", @"'/al'\''s code'/cluster.sh up")]
    [InlineData(
        "./scripts", "a b", "pbm top; cluster.sh up", "ACTORDIST_HOME='a b' ./scripts/pbm top; ./scripts/cluster.sh --home 'a b' up")]
    public void Should_name_commands_as_the_user_typed_them(string scripts, string? home, string text, string expected)
    {
        var typed = new Installation(AppContext.BaseDirectory) { Scripts = scripts, Home = home, UsesPowerShell = false };
        Assert.Equal((expected, expected), (typed.Hint(text), typed.Hint(expected)));
    }

    [Theory]
    [InlineData("Run: cluster.sh start n4", "Run: ./scripts/cluster.ps1 --home 'al''s' start n4")]
    [InlineData("pbm top; ./scripts/demo.sh --stage", "./scripts/pbm.ps1 top; ./scripts/demo.ps1 --stage")]
    public void Should_name_the_PowerShell_wrappers_on_Windows(string text, string expected)
    {
        var windows = new Installation(AppContext.BaseDirectory) { Home = "al's", UsesPowerShell = true };
        Assert.Equal(expected, windows.Hint(text));
    }

    [Fact]
    public void Should_show_examples_without_scripts_in_the_installed_help()
    {
        var lab = AllCommands.Create();
        LabCommand.AdaptHints(lab, Installed);
        Assert.All(Below(lab), command => Assert.DoesNotMatch(@"(lab|cluster|demo|bench)\.sh", command.Description ?? ""));

        static IEnumerable<Command> Below(Command command) => command.Subcommands.SelectMany(Below).Append(command);
    }
}
