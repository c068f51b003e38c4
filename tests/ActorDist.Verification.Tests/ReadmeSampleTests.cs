using System.Reflection;
using System.Runtime.CompilerServices;
using System.Runtime.Loader;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Xunit;

namespace ActorDist.Verification.Tests;

/// <summary>Users copy the sample from the package's README, so it must compile and run.</summary>
public sealed class ReadmeSampleTests
{
    /// <summary>The implicit usings of <c>dotnet new console</c>.</summary>
    private const string ImplicitUsings = """
        global using System;
        global using System.Collections.Generic;
        global using System.IO;
        global using System.Linq;
        global using System.Net.Http;
        global using System.Threading;
        global using System.Threading.Tasks;
        """;

    [Fact]
    [FullTier]
    public void The_sample_compiles_as_printed_and_finds_the_violation()
    {
        var sample = File.ReadAllText(Path.Combine(Here(), "..", "..", "src", "ActorDist.Verification", "README.md"))
            .Split("```csharp")[1].Split("```")[0];
        var assemblies = ((string)AppContext.GetData("TRUSTED_PLATFORM_ASSEMBLIES")!).Split(Path.PathSeparator);
        var compilation = CSharpCompilation.Create(
            "Sample",
            [
                CSharpSyntaxTree.ParseText(ImplicitUsings, cancellationToken: TestContext.Current.CancellationToken),
                CSharpSyntaxTree.ParseText(sample, cancellationToken: TestContext.Current.CancellationToken),
            ],
            assemblies.Select(path => MetadataReference.CreateFromFile(path)),
            new CSharpCompilationOptions(OutputKind.ConsoleApplication, nullableContextOptions: NullableContextOptions.Enable));
        using var program = new MemoryStream();
        var result = compilation.Emit(program, cancellationToken: TestContext.Current.CancellationToken);
        Assert.True(result.Success, string.Join('\n', result.Diagnostics));
        program.Position = 0;

        var console = Console.Out;
        using var output = new StringWriter();
        try
        {
            Console.SetOut(output);
            AssemblyLoadContext.Default.LoadFromStream(program).EntryPoint!.Invoke(null, BindingFlags.DoNotWrapExceptions, null, [Array.Empty<string>()], null);
        }
        finally
        {
            Console.SetOut(console);
        }

        Assert.StartsWith("Violated: Process 1 got an impossible reply", output.ToString(), StringComparison.Ordinal);
    }

    private static string Here([CallerFilePath] string path = "") => Path.GetDirectoryName(path)!;
}
