using System.Xml.Linq;
using ActorDist.Architecture.Tests.Compatibility;
using Xunit;

namespace ActorDist.Architecture.Tests;

public sealed class SourceLayoutSpec
{
    /// <summary>
    /// Internal types that one released package uses from another. Packages up to 1d6f1c0a accept later versions of each other, so
    /// these types keep their released namespaces.
    /// </summary>
    private static readonly string[] SharedInternals = File.ReadAllLines(Path.Combine(CompatibilitySpec.Released, "shared-internals.txt"));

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
            select (Type: type, Advice: $"Move {type} (src/{project}/{string.Join('/', file.PathParts)}) to the namespace {expected}.");

        var moves = misplaced.Where(each => !SharedInternals.Contains(each.Type, StringComparer.Ordinal)).Select(each => each.Advice);
        var renamed = SharedInternals.Except(misplaced.Select(each => each.Type), StringComparer.Ordinal);
        string[] problems = [.. moves, .. renamed.Select(type => $"Restore the name of {type}, which a released package uses.")];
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
