using System.Text.Json;
using Akka.Actor.Setup;
using Akka.Hosting;

namespace ActorDist.Coordination;

/// <summary>A lease on the locks of a separate ActorDist cluster, over HTTP.</summary>
public sealed class ActorDistLeaseOption : LeaseOption
{
    /// <summary>The HTTP addresses of its nodes. The default is <c>ACTORDIST_NODES</c>.</summary>
    public IReadOnlyList<Uri> Nodes { get; set; } = [];

    /// <summary>A file whose first line is the bearer token. The default is the token in <c>ACTORDIST_TOKEN</c>.</summary>
    public string? TokenFile { get; set; }

    /// <summary>A PEM file with the cluster's CA. The default is <c>ACTORDIST_AUTHORITY</c>.</summary>
    public string? Authority { get; set; }

    /// <inheritdoc/>
    public override string ConfigPath => "akka.coordination.lease.actordist";

    /// <inheritdoc/>
    public override Type Class => typeof(ActorDistLease);

    /// <inheritdoc/>
    public override void Apply(AkkaConfigurationBuilder builder, Setup? setup = null)
    {
        base.Apply(builder, setup);
        Set(builder, "nodes", Nodes.Count == 0 ? null : $"[{string.Join(", ", Nodes.Select(node => Quoted(node.OriginalString)))}]");
        Set(builder, "token-file", Quoted(TokenFile));
        Set(builder, "authority", Quoted(Authority));
    }

    private static string? Quoted(string? text) => text is null ? null : $"\"{JsonEncodedText.Encode(text)}\"";
}
