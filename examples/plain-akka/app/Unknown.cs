namespace PlainAkka;

/// <summary>The reply after a timeout. A write is not rolled back, so it may still take effect.</summary>
public sealed record Unknown(string Reason);
