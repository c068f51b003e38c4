using Xunit;

namespace ActorDist.Architecture.Tests.Compatibility;

/// <summary>A package's README lists the types that users need. Any other public type must have been released already.</summary>
public sealed class ListedTypesSpec
{
    public static TheoryData<string> Packages => [.. PackedProject.All.Where(each => each.HasAssembly).Select(each => each.Name)];

    [Theory]
    [MemberData(nameof(Packages))]
    public void A_new_public_type_is_listed_and_each_listed_type_exists(string package)
    {
        var project = PackedProject.All.Single(each => string.Equals(each.Name, package, StringComparison.Ordinal));
        using var module = CompatibilitySpec.Read(project.AssemblyName);
        var types = module.Types.Where(type => type.IsPublic).Select(type => WithoutArity(type.FullName)).ToList();
        var released = Directory.GetFiles(CompatibilitySpec.Released, "api-*.txt").SelectMany(File.ReadLines).Select(WithoutArity);
        var listed = ListedIn(package).ToList();

        var unlisted = types.Except(listed.Concat(released), StringComparer.Ordinal).ToList();

        Assert.True(unlisted.Count == 0, $"Make these types internal, or list them in {package}'s README: {string.Join(", ", unlisted)}");
        Assert.Empty(listed.Except(types, StringComparer.Ordinal));
        Assert.True(listed.Count > 0 || !project.IsLibrary, $"The README of {package} has no section 'Types'.");
    }

    private static string WithoutArity(string name) => name.Split('`')[0];

    /// <summary>Each row of the section has a namespace and then its types, all in backticks.</summary>
    private static IEnumerable<string> ListedIn(string package)
    {
        var section = File.ReadLines(Path.Combine(SourceFile.Root, package, "README.md")).SkipWhile(line => line is not "## Types");
        foreach (var row in section.Where(line => line.StartsWith("| `", StringComparison.Ordinal)))
        {
            var names = row.Split('`').Where((_, index) => index % 2 == 1).ToList();
            foreach (var type in names.Skip(1))
                yield return $"{names[0]}.{type}";
        }
    }
}
