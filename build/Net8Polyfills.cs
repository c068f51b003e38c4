using System.Text.Json;

namespace ActorDist;

/// <summary>Members that .NET 9 added. Only the .NET 8 builds of the packages contain this file.</summary>
internal static class Net8Polyfills
{
    private static readonly JsonSerializerOptions WebOptions = new(JsonSerializerDefaults.Web);

    extension(JsonSerializerOptions)
    {
        public static JsonSerializerOptions Web => WebOptions;
    }

    extension(Convert)
    {
        public static string ToHexStringLower(ReadOnlySpan<byte> bytes) => Convert.ToHexString(bytes).ToLowerInvariant();
    }

    public static IEnumerable<(int Index, T Item)> Index<T>(this IEnumerable<T> items) => items.Select((item, index) => (index, item));
}
