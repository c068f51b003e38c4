namespace ActorDist.Autoscale.Requests;

/// <summary>The state of a request after an attempt to bind its ID to a group.</summary>
/// <param name="Result">Null if the request needs further steps.</param>
/// <param name="Target">The content of its target register.</param>
internal sealed record RequestBinding(EffectWrite? Result, ReadOnlyMemory<byte> Target = default)
{
    public static async Task<RequestBinding> OfAsync(ScalingEffect asked, Task<ScalingEffect?> recorded, Task<ReadOnlyMemory<byte>> target)
    {
        await Task.WhenAll(recorded, target);
        var content = await target;
        var standing = await recorded ?? RequestClaim.EffectIn(asked.RequestId, content.Span);
        return new RequestBinding(standing is null ? null : EffectWrite.Replay(asked, standing), content);
    }
}
