using Xunit;

namespace ActorDist.Architecture.Tests.Compatibility;

public sealed class DocumentedTypesSpec
{
    private const string Client = "ActorDist.Client.ClusterClient";

    [Theory]
    [InlineData("Create a `ClusterClient`.", true)]
    [InlineData("```csharp\nvar cluster = ClusterClient.FromEnvironment();\n```", true)]
    [InlineData("```text\nat ClusterClient.Dispose()\n```", false)]
    [InlineData("See `src/ClusterClient.cs`.", false)]
    public void A_page_shows_a_type_only_as_code(string page, bool isShown) =>
        Assert.Equal(isShown, Find("ActorDist.Client", new UserDocs([page], [])).Contains(Client));

    [Theory]
    [InlineData("using ActorDist.Client;\nClusterClient cluster;", true)]
    [InlineData("using Other;\nClusterClient cluster;", false)]
    [InlineData("using ActorDist.Client;\n// ClusterClient", false)]
    public void A_program_shows_a_type_that_it_imports_and_uses(string program, bool isShown) =>
        Assert.Equal(isShown, Find("ActorDist.Client", new UserDocs([], [program])).Contains(Client));

    [Fact]
    public void A_shown_type_brings_the_types_of_its_signatures() =>
        Assert.Contains("ActorDist.Client.HeldLock", Find("ActorDist.Client", new UserDocs(["`ClusterClient`"], [])));

    [Fact]
    public void An_extension_method_shows_its_class() =>
        Assert.Contains("ActorDist.Faults.TestedHosting", Find("ActorDist.Faults", new UserDocs(["`.AddFaults()`"], [])));

    private static IReadOnlySet<string> Find(string assembly, UserDocs docs)
    {
        using var module = CompatibilitySpec.Read(assembly);
        return DocumentedTypes.In([module], docs);
    }
}
