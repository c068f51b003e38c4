using System.Text.RegularExpressions;
using ActorDist.SystemTests.Documentation;
using Xunit;

namespace ActorDist.SystemTests;

/// <summary>Runs each page's examples from top to bottom and compares their output with the page.</summary>
/// <remarks>Pages that only use a five-node cluster share one, so no two of them may use the same key.</remarks>
[FullTier]
public sealed class DocumentationSpec(ReaderShell shared) : IClassFixture<ReaderShell>
{
    /// <summary>
    /// <see cref="Machines.ThreeMachinesSpec"/> runs docs/operate/deploy.md, and <see cref="ForeignNodes.LearnSpec"/> runs the exercises.
    /// <see cref="PackagesScriptSpec"/> runs the guide that uses the packages.
    /// <see cref="Kubernetes.ManifestSpec"/> runs the Kubernetes page.
    /// </summary>
    public static TheoryData<string> Pages =>
    [
        .. Directory.GetFiles(Script.Root, "*.md")
            .Concat(Directory.GetDirectories(Path.Combine(Script.Root, "docs")).SelectMany(section => Directory.GetFiles(section, "*.md")))
            .Select(path => Path.GetRelativePath(Script.Root, path))
            .Where(page => page is not ("docs/operate/deploy.md" or PackageGuide.Page or OpenStack.OpenStackGuideSpec.Guide))
            .Where(page => page is not Kubernetes.KubernetesTest.Page)
            .Where(page => Examples(page).Length > 0)
            .Order(StringComparer.Ordinal),
    ];

    [Theory]
    [MemberData(nameof(Pages))]
    public async Task Should_print_what_the_page_shows(string page)
    {
        var examples = Examples(page);
        var canShare = examples.Any(StartsSharedCluster) && examples.All(example => StartsSharedCluster(example) || !ChangesCluster(example));
        await using var own = canShare ? null : new ReaderShell { Downing = DowningFor(examples) };
        foreach (var example in examples)
        {
            var keepsData = canShare && StartsSharedCluster(example);
            await (own ?? shared).CheckAsync(keepsData ? example with { Command = ReaderShell.Up + "5" } : example);
        }
    }

    /// <summary>Nothing cleans up between the pages. All guides take long, so they run only with ACTORDIST_ALL_GUIDES=1.</summary>
    [Fact]
    public async Task The_guides_work_in_the_folder_that_the_readme_leaves()
    {
        var index = await File.ReadAllTextAsync(Path.Combine(Script.Root, "docs/README.md"), TestContext.Current.CancellationToken);
        var links = Regex.Matches(index, @"\w+/[\w-]+\.md", RegexOptions.None, TimeSpan.FromMinutes(1))
            .Select(link => $"docs/{link.Value}");
        var guides = links.Intersect(Pages.Select(row => row.Data), StringComparer.Ordinal);
        if (Environment.GetEnvironmentVariable("ACTORDIST_ALL_GUIDES") is not "1")
            guides = ["docs/use/local-cloud.md"];

        await using var reader = new ReaderShell();
        foreach (var example in guides.Prepend("README.md").SelectMany(Examples))
            await reader.CheckAsync(example);
    }

    private static Downing DowningFor(Example[] examples) =>
        examples.Any(example => example.Command.Contains("fault partition", StringComparison.Ordinal))
            ? Downing.OnCrashOrTimeout
            : Downing.OnCrash;

    private static bool StartsSharedCluster(Example example) =>
        example is { Command: ReaderShell.Up + "5" or ReaderShell.Up + "5 --fresh", Shown: null };

    private static bool ChangesCluster(Example example) =>
        example.Command.Split(' ') is ["./scripts/cluster.sh", not ("status" or "logs"), ..] or [_, "replicas", not "show", ..];

    /// <summary>test.sh would run this test again, and <see cref="DemoScriptSpec"/> runs demo.sh.</summary>
    private static Example[] Examples(string page) =>
    [
        .. Example.Parse(File.ReadAllText(Path.Combine(Script.Root, page))).Where(example =>
            !example.Command.Contains("scripts/test.sh", StringComparison.Ordinal)
            && !example.Command.Contains("scripts/demo.sh", StringComparison.Ordinal)),
    ];
}
