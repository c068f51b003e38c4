using System.Xml.Linq;
using Xunit;

namespace ActorDist.Architecture.Tests;

public sealed class SourceLayoutSpec
{
    /// <summary>Internal types that are still outside the namespace of their folder. They are free to move. Add none.</summary>
    private static readonly string[] Unmoved =
    [
        "CopyLayout", "FaultLog", "GeneratedKey", "GossipMember", "GossipReport", "GossipSurvey", "GossipView", "HeartbeatReading",
        "ISimulator", "LineHello", "LineLink", "LineOrder", "LineReport", "LineSeen", "LinkFlow", "LinkSender", "LocalRegions",
        "MemberNames", "MemberView", "QuorumCoordinator", "RepairProtocol", "RepairStatus", "TestedIdentity", "TestedNames", "TextTable",
    ];

    /// <summary>The template's sources belong to the user's project.</summary>
    private static IEnumerable<string> Projects =>
        new DirectoryInfo(SourceFile.Root).GetDirectories().Select(folder => folder.Name).Where(name => name is not "ActorDist.Templates");

    [Fact]
    public void An_internal_type_is_in_the_namespace_of_its_folder()
    {
        var misplaced =
            from project in Projects
            from file in SourceFile.In(project)
            where file.Namespace is not ""
            let expected = string.Join('.', [project, .. file.PathParts[..^1]])
            where !string.Equals(file.Namespace, expected, StringComparison.Ordinal)
            from type in file.InternalTypes
            where !Unmoved.Contains(type.Split('.')[^1], StringComparer.Ordinal)
            select $"Move {type} (src/{project}/{string.Join('/', file.PathParts)}) to the namespace {expected}.";

        string[] problems = [.. misplaced];
        Assert.True(problems.Length == 0, string.Join('\n', problems));
    }

    /// <summary>A linked file is a dependency that the assembly references do not show.</summary>
    [Theory]
    [InlineData("ActorDist.Node")]
    [InlineData("ActorDist.Autoscale")]
    [InlineData("ActorDist.Cluster")]
    [InlineData("ActorDist.Dashboard")]
    [InlineData("ActorDist.Management")]
    [InlineData("ActorDist.Faults")]
    [InlineData("ActorDist.Core")]
    public void The_node_compiles_no_file_of_another_project(string project)
    {
        var file = XDocument.Load(Path.Combine(SourceFile.Root, project, $"{project}.csproj"));

        Assert.Empty(file.Descendants("Compile").Attributes("Include"));
    }
}
