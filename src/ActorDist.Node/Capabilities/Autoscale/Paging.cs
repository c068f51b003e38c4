using System.Globalization;
using System.Text.Json.Nodes;

namespace ActorDist.Node.Capabilities.Autoscale;

/// <summary>
/// Otter-style pagination. <c>limit</c> is clamped to the allowed range, and <c>marker</c> is the last ID of the previous page. The next
/// link also lists the first IDs of the next page, so paging can continue if the marker's item is deleted.
/// </summary>
internal static class Paging
{
    private const int Usual = 100;
    private const int Anchors = 3;

    /// <summary>Returns the requested page and the link to the next one.</summary>
    /// <param name="http">The request.</param>
    /// <param name="all">All items, in order.</param>
    /// <param name="id">Gets an item's ID.</param>
    /// <param name="most">The maximum and default page size.</param>
    /// <param name="isLog">True for a newest-first log that drops its oldest items. A missing marker then means the end.</param>
    /// <exception cref="OtterRefusalException">The limit is not an integer.</exception>
    public static (IReadOnlyList<T> Page, JsonArray Links) Of<T>(
        HttpContext http, IReadOnlyList<T> all, Func<T, string> id, int most = Usual, bool isLog = false)
    {
        var limit = http.Request.Query["limit"] switch
        {
            [] => most,
            [{ } text] when int.TryParse(text, NumberStyles.AllowLeadingSign, CultureInfo.InvariantCulture, out var number) => Math.Clamp(number, 1, most),
            var other => throw OtterRefusalException.Query($"limit must be a whole number; it is '{other}'."),
        };
        string[] ids = [.. all.Select(id)];
        var from = Start(ids, http.Request.Query["marker"].ToString(), http.Request.Query["next"].ToString().Split(','), isLog);
        T[] page = [.. all.Skip(from).Take(limit)];
        var end = from + page.Length;
        JsonArray links = page.Length > 0 && end < ids.Length
            ?
            [
                new JsonObject
                {
                    ["href"] = $"{http.Request.Path}?limit={limit}&marker={Escaped(ids[end - 1])}&next={string.Join(',', ids.Skip(end).Take(Anchors).Select(Escaped))}",
                    ["rel"] = "next",
                },
            ]
            : [];
        return (page, links);
    }

    private static int Start(string[] ids, string marker, string[] next, bool isLog)
    {
        if (marker.Length == 0)
            return 0;
        var last = Array.FindIndex(ids, id => string.Equals(id, marker, StringComparison.OrdinalIgnoreCase));
        if (last >= 0)
            return last + 1;
        var first = next.Select(anchor => Array.IndexOf(ids, anchor)).FirstOrDefault(place => place >= 0, -1);
        if (first >= 0)
            return first;

        if (isLog)
            return ids.Length;

        // Version 7 UUIDs sort by time, so the position of a deleted marker can still be found.
        if (!IsTimed(marker) || !ids.All(IsTimed))
            return 0;
        var place = Array.FindIndex(ids, id => string.CompareOrdinal(id, marker.ToLowerInvariant()) > 0);
        return place < 0 ? ids.Length : place;
    }

    private static bool IsTimed(string id) => Guid.TryParseExact(id, "D", out var guid) && guid.Version == 7;

    private static string Escaped(string id) => Uri.EscapeDataString(id);
}
