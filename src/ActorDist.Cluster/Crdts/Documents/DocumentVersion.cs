using System.Buffers.Text;
using ActorDist.Core.Clocks;
using ActorDist.Core.StateMachines.Encoding;

namespace ActorDist.Cluster.Crdts.Documents;

/// <summary>Identifies the text that a client saw. Unlike a revision, it is valid on every node and after a restart.</summary>
/// <param name="Origin">The origin under which the client's node applies edits.</param>
/// <param name="Clock">The text's operations.</param>
internal sealed record DocumentVersion(Origin Origin, VectorClock Clock)
{
    /// <summary>In Base64, this fits an HTTP request line of 8 KB.</summary>
    private const int MaxBytes = 5000;

    /// <exception cref="FormatException">The token is malformed.</exception>
    public static DocumentVersion Parse(string token)
    {
        var reader = new SpanReader(Base64Url.DecodeFromChars(token));
        return new DocumentVersion(VectorClockEncoding.ReadOrigin(ref reader, "origin"), VectorClockEncoding.Read(ref reader));
    }

    /// <summary>Returns null if the token would be too long for a client to send back.</summary>
    public string? ToToken()
    {
        var size = VectorClockEncoding.SizeOf(Origin) + VectorClockEncoding.SizeOf(Clock);
        if (size > MaxBytes)
            return null;
        var bytes = new byte[size];
        var writer = new SpanWriter(bytes);
        VectorClockEncoding.Write(ref writer, Origin);
        VectorClockEncoding.Write(ref writer, Clock);
        return Base64Url.EncodeToString(bytes);
    }
}
