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
        Assert.Equal("ä", PlainText.Decode("ä"u8));
        Assert.Equal("", PlainText.Decode([]));
        Assert.Equal("# a\nb", PlainText.Decode("# a\rb"u8));
    }

    [Theory]
    [InlineData(new byte[] { (byte)'a', (byte)'\n', (byte)'b', 0xe4, (byte)'c' }, "line 2 holds the byte 0xE4")]
    [InlineData(new byte[] { 0xc3 }, "line 1 holds the byte 0xC3")]
    [InlineData(new byte[] { (byte)'a', 0, (byte)'b', 0 }, "UTF-16 without a byte-order mark")]
    public void Text_whose_encoding_is_ambiguous_is_rejected(byte[] content, string why) =>
        Assert.Contains(why, Assert.Throws<FormatException>(() => PlainText.Decode(content)).Message, StringComparison.Ordinal);
}
