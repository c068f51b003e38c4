using System.Text;
using System.Text.Unicode;

namespace ActorDist.Cluster.Registers;

/// <summary>A listed or watched register as HTTP and pbm send it. The value is text if it is UTF-8, and base64 otherwise.</summary>
internal sealed record RegisterEntryJson(string Key, long Version, bool Exists, string? Value = null, string? Base64 = null)
{
    public static RegisterEntryJson Of(RegisterEntry entry, bool withValue = true)
    {
        var json = new RegisterEntryJson(entry.Key, entry.Version, entry.Exists);
        return !withValue || !entry.Exists ? json
            : Utf8.IsValid(entry.Value.Span) ? json with { Value = Encoding.UTF8.GetString(entry.Value.Span) }
            : json with { Base64 = Convert.ToBase64String(entry.Value.Span) };
    }
}

internal sealed record RegisterListingJson(IReadOnlyList<RegisterEntryJson> Registers, string? Next = null)
{
    public static RegisterListingJson Of(RegisterListing page, bool withValues) =>
        new([.. page.Registers.Select(entry => RegisterEntryJson.Of(entry, withValues))], page.Next);
}
