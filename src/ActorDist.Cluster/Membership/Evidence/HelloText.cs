using System.Globalization;
using System.Text;
using ActorDist.Core.Membership;

namespace ActorDist.Cluster.Membership.Evidence;

/// <summary>
/// The hello port's reply: one line with the incarnation's address and UID. It needs no authentication, because it reveals no more than
/// gossip and the port reads no input.
/// </summary>
internal static class HelloText
{
    /// <summary>The maximum length. A longer reply is not from an ActorDist node.</summary>
    public const int MaxBytes = 512;

    private const string Greeting = "actordist-hello/1";

    public static byte[] Encode(MemberKey self) => Encoding.UTF8.GetBytes($"{Greeting} {self.Address} {self.Uid}\n");

    /// <summary>Returns the sender's identity, or null if the line is not a valid hello.</summary>
    public static MemberKey? Decode(ReadOnlySpan<byte> line)
    {
        var words = Encoding.UTF8.GetString(line).TrimEnd('\n').Split(' ');
        if (words is not [Greeting, { Length: > 0 } address, var uid])
            return null;
        if (!long.TryParse(uid, NumberStyles.AllowLeadingSign, CultureInfo.InvariantCulture, out var number))
            return null;
        return new MemberKey(address, number);
    }
}
