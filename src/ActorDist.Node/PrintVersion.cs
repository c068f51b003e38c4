using System.CommandLine;
using System.CommandLine.Invocation;
using ActorDist.Management;

namespace ActorDist.Node;

/// <summary>The action of <c>--version</c>. The default action reads the assembly, which has the version only in a package.</summary>
internal sealed class PrintVersion : SynchronousCommandLineAction
{
    public override bool ClearsParseErrors => true;

    public override int Invoke(ParseResult parseResult)
    {
        parseResult.InvocationConfiguration.Output.WriteLine(ProductVersion.Current);
        return 0;
    }
}
