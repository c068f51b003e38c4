using System.Text;
using Xunit;

namespace ActorDist.Core.Tests;

public sealed class PlainTextTests
{
    [Fact]
    public void A_byte_order_mark_selects_the_encoding_and_is_removed_from_the_text()
    {
        foreach (var encoding in (Encoding[])[Encoding.UTF8, Encoding.Unicode, Encoding.BigEndianUnicode, Encoding.UTF32])
            Assert.Equal("ä\r\nb", PlainText.Decode([.. encoding.Preamble, .. encoding.GetBytes("ä\r\nb")]));
        Assert.Equal("ä", PlainText.Decode([.. "ä"u8]));
        Assert.Equal("", PlainText.Decode([]));
    }

    [Theory]
    [InlineData(new byte[] { (byte)'a', (byte)'\n', (byte)'b', 0xe4, (byte)'c' }, "the byte 0xE4")]
    [InlineData(new byte[] { 0xc3 }, "the byte 0xC3")]
    [InlineData(new byte[] { 0xef, 0xbb, 0xbf, 0xe4, (byte)'c' }, "the byte 0xE4")]
    public void Text_in_a_legacy_encoding_is_rejected(byte[] content, string why) =>
        Assert.Contains(why, Assert.Throws<FormatException>(() => PlainText.Decode(content)).Message, StringComparison.Ordinal);
}
