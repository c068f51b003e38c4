namespace ActorDist.Autoscale.Requests.Records;

internal enum EffectOperation : byte
{
    Get,
    Record,
}
