using System.Net;
using System.Net.Http.Json;
using System.Text;
using System.Text.Json;
using System.Text.Json.Serialization;
using ActorDist.Cluster.Crdts;
using ActorDist.Cluster.Crdts.Types;
using ActorDist.Core.Crdts;
using ActorDist.Core.Crdts.Operations;
using Akka.Actor;
using Microsoft.Extensions.DependencyInjection;
using Xunit;

namespace ActorDist.Node.Tests.Http;

/// <summary>Inputs of exactly the sizes in docs/reference/limits.md, on a whole node.</summary>
[Slow]
[Collection<OnRunningNode>]
public sealed class CrdtLimitSpec(RunningNode node)
{
    private static readonly JsonSerializerOptions Json = new(JsonSerializerOptions.Web)
    {
        DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull,
    };

    /// <summary>The numeric registers hold no strings.</summary>
    public static TheoryData<string, string> UpdatesWithStrings =>
    [
        .. from type in CrdtTypes.All
           where type.Name is not ("max-register" or "min-register")
           from act in type.Acts
           where act is "add" or "set" or "edit"
           select (type.Name, act),
    ];

    /// <summary>The other types measure their real encoding.</summary>
    public static TheoryData<string, int> EstimatedTypes =>
    [
        .. from type in CrdtTypes.All
           where type.Family == CrdtFamily.Akka && (type.Acts[0] is "add" || type.Name.EndsWith("map", StringComparison.Ordinal))
           from randomBytes in (int[])[24, 3000]
           select (type.Name, randomBytes),
    ];

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Theory]
    [MemberData(nameof(UpdatesWithStrings))]
    public async Task The_largest_element_is_stored_under_the_longest_name_in_any_script(string type, string act)
    {
        foreach (var character in (string[])["a", "\"", "я", "語", "😀"])
        {
            var route = $"/v1/crdts/{type}/{$"{Guid.NewGuid():N}".PadRight(CrdtName.MaxLength, 'n')}";
            var size = Encoding.UTF8.GetByteCount(character);

            // A dag stores a new vertex three times, with its two edges.
            var bytes = type is "dag" ? 40 * 1024 : CrdtReader.MaxText;
            var text = string.Concat(Enumerable.Repeat(character, bytes / size)) + new string('a', bytes % size);
            if (type is "op-text")
                text = text[..OperationText.MaxEdit];
            var change = CrdtUpdates.Of(CrdtTypes.Named(type), act, 1);
            change = act switch
            {
                "add" => change with { Element = text },
                "set" => change with { Value = text },
                _ => change with { Insert = text },
            };

            using var reply = await node.Http.PostAsJsonAsync($"{route}?w=local", change, Json, Cancel);

            Assert.True(reply.IsSuccessStatusCode, await reply.Content.ReadAsStringAsync(Cancel));
            var read = await node.Http.GetFromJsonAsync<JsonElement>(route, Cancel);
            Assert.Contains(JsonSerializer.Serialize(text).TrimEnd('"'), JsonSerializer.Serialize(read), StringComparison.Ordinal);
        }
    }

    [Theory]
    [InlineData(CrdtReader.MaxDepth, HttpStatusCode.NoContent)]
    [InlineData(CrdtReader.MaxDepth + 1, HttpStatusCode.BadRequest)]
    public async Task A_map_takes_exactly_the_stated_depth(int depth, HttpStatusCode status)
    {
        var change = new CrdtChange("set") { Path = string.Join('/', Enumerable.Repeat("a", depth)), Value = "x" };

        using var reply = await node.Http.PostAsJsonAsync($"/v1/crdts/map/deep-{depth}?w=local", change, Json, Cancel);

        Assert.Equal(status, reply.StatusCode);
    }

    [Theory]
    [MemberData(nameof(EstimatedTypes))]
    public void A_gossip_message_of_full_states_fits_in_a_frame(string name, int randomBytes)
    {
        var system = node.Services.GetRequiredService<ActorSystem>();
        var type = (ReplicatedDataType)CrdtTypes.Named(name);
        var self = Akka.Cluster.Cluster.Get(system).SelfUniqueAddress;
        var context = new ChangeContext(self, () => default, _ => null, CrdtSettings.Default.MaxState);
        var random = new Random(1);
        var state = type.Empty(self);
        var filled = 0;

        // The random text goes into the key of a map, because Akka writes keys twice.
        var refused = Assert.Throws<CrdtRefusedException>(() =>
        {
            var noise = new byte[randomBytes];
            while (filled <= context.MaxBytes)
            {
                random.NextBytes(noise);
                var text = Convert.ToBase64String(noise);
                var change = CrdtUpdates.Numbered(type, 1);
                state = type.Change(state, change.Path is null ? change with { Element = text } : change with { Path = text }, context);
                filled += text.Length;
            }
        });

        Assert.Equal(CrdtRefusal.TooLarge, refused.Reason);
        if (randomBytes > 1000)
            Assert.InRange(filled, context.MaxBytes * 0.9, context.MaxBytes);
        var config = system.Settings.Config;
        var share = config.GetByteSize("akka.remote.dot-netty.tcp.maximum-frame-size")!.Value
            / config.GetInt("akka.cluster.distributed-data.max-delta-elements");
        Assert.InRange(system.Serialization.Serialize(state).Length, 1, share);
    }

    [Fact]
    public async Task A_malformed_body_gets_an_example()
    {
        using var reply = await node.Http.PostAsJsonAsync("/v1/crdts/aw-set/malformed?w=local", new { act = 1 }, Cancel);

        var error = (await reply.Content.ReadFromJsonAsync<JsonElement>(Cancel)).GetProperty("error").GetString();
        Assert.Contains("""must be like {"act": """, error, StringComparison.Ordinal);
    }
}
