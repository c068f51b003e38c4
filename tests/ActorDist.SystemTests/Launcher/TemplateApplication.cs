using System.Text.Json.Nodes;
using ActorDist.Harness.Applications;
using Xunit;

namespace ActorDist.SystemTests.Launcher;

/// <summary>A project that <c>dotnet new</c> makes, in a folder outside the checkout, with Akka.Cluster.Hosting added.</summary>
internal sealed class TemplateApplication : IDisposable
{
    private readonly TemporaryDirectory _root = new();

    private TemplateApplication()
    {
    }

    public string Folder => _root["App"];

    public string this[string file] => Path.GetFullPath(file, Folder);

    /// <param name="template">Such as web.</param>
    /// <param name="projectXml">Goes at the end of the project file.</param>
    public static async Task<TemplateApplication> CreateAsync(string template, string projectXml = "")
    {
        var app = new TemplateApplication();
        var created = await Script.RunAsync(
            AppLaunch.Dotnet, app._root.Path, "new", template, "--output", app.Folder, "--no-restore", "--no-update-check");
        Assert.True(created.ExitCode == 0, $"{created}");

        // A compiler server would outlive the test.
        app.Edit("App.csproj", "</Project>", $"""
              <PropertyGroup>
                <InvariantGlobalization>true</InvariantGlobalization>
                <NuGetAudit>false</NuGetAudit>
                <RunAnalyzers>false</RunAnalyzers>
                <UseSharedCompilation>false</UseSharedCompilation>
              </PropertyGroup>
              <ItemGroup><PackageReference Include="Akka.Cluster.Hosting" Version="1.5.73" /></ItemGroup>
              {projectXml}
            </Project>
            """);
        return app;
    }

    public void Write(string file, string text)
    {
        Directory.CreateDirectory(Path.GetDirectoryName(this[file])!);
        File.WriteAllText(this[file], text);
    }

    public void Edit(string file, string old, string replacement)
    {
        var text = File.ReadAllText(this[file]);
        Assert.Contains(old, text, StringComparison.Ordinal);
        Write(file, text.Replace(old, replacement, StringComparison.Ordinal));
    }

    public void EditJson(string file, Action<JsonNode> edit)
    {
        var json = JsonNode.Parse(File.ReadAllText(this[file]))!;
        edit(json);
        Write(file, json.ToJsonString());
    }

    public void Dispose() => _root.Dispose();
}
