using System.Xml.Linq;
using Xunit;

namespace ActorDist.Architecture.Tests;

public sealed class SourceLayoutSpec
{
    /// <summary>The template's sources belong to the user's project.</summary>
    private static IEnumerable<string> Projects => SourceFile.Projects.Keys.Where(name => name is not "ActorDist.Templates");

    /// <summary>A public type keeps the namespace that it was released in.</summary>
    [Fact]
    public void A_file_without_public_types_is_in_the_namespace_of_its_folder()
    {
        var misplaced =
            from project in Projects
            from file in SourceFile.In(project)
            where file.Namespace is not ""
            let expected = string.Join('.', [project, .. file.PathParts[..^1]])
            where !string.Equals(file.Namespace, expected, StringComparison.Ordinal)
            where file.InternalTypes.Length == file.Types.Length
            select $"Move {project}/{string.Join('/', file.PathParts)} to the namespace {expected}.";

        string[] problems = [.. misplaced];
        Assert.True(problems.Length == 0, string.Join('\n', problems));
    }

    /// <summary>The debug node is the node under a debugger. It stays beside the node, because the guide shows its path.</summary>
    [Fact]
    public void No_project_outside_the_tools_folder_references_a_tool()
    {
        var references =
            from project in Directory.GetDirectories(SourceFile.Root, "ActorDist.*")
            where Path.GetFileName(project) is not "ActorDist.DebugNode"
            from file in Directory.GetFiles(project, "*.csproj")
            from include in XDocument.Load(file).Descendants().Attributes("Include")
            select include.Value;

        Assert.Contains("../ActorDist.Core/ActorDist.Core.csproj", references, StringComparer.Ordinal);
        Assert.DoesNotContain(references, path => path.Contains("tools/", StringComparison.Ordinal));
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
