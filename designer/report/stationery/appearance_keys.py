"""The keys of PDF dictionaries that decide what a page looks like, from chapters 7 to 11 of ISO 32000-1.

Any other key is left behind. So nothing needs to know all the places in which a program can put metadata, a script or
an attached file.
"""

_STREAMS = """
    Type Subtype Filter DecodeParms Predictor Colors BitsPerComponent Columns EarlyChange K EndOfLine EncodedByteAlign
    Rows EndOfBlock BlackIs1 DamagedRowsBeforeError JBIG2Globals ColorTransform
"""
_FORMS_AND_IMAGES = """
    FormType BBox Matrix Group S CS I Width Height ColorSpace Intent ImageMask Mask Decode Interpolate SMask SMaskInData
    Matte
"""
_GRAPHICS_STATES = "LW LC LJ ML D RI OP op OPM Font BG BG2 UCR UCR2 TR TR2 FL SM SA BM CA ca AIS TK G BC"
_COLOURS = "N Alternate Range WhitePoint BlackPoint Gamma Colorants Process Components"
_PATTERNS = """
    PatternType PaintType TilingType XStep YStep Shading ExtGState ShadingType Background AntiAlias Domain Function
    Coords Extend BitsPerCoordinate BitsPerFlag VerticesPerRow FunctionType Size BitsPerSample Order Encode C0 C1
    Functions Bounds
"""
_FONTS = """
    BaseFont FirstChar LastChar Widths FontDescriptor Encoding ToUnicode BaseEncoding Differences DescendantFonts
    CIDSystemInfo Registry Ordering Supplement DW W DW2 W2 CIDToGIDMap FontBBox FontMatrix CharProcs CMapName WMode
    UseCMap FontName FontFamily FontStretch FontWeight Flags ItalicAngle Ascent Descent Leading CapHeight XHeight StemV
    StemH AvgWidth MaxWidth MissingWidth FontFile FontFile2 FontFile3 CharSet CIDSet Length1 Length2 Length3
"""

APPEARANCE_KEYS = frozenset(
    f"/{key}"
    for keys in (_STREAMS, _FORMS_AND_IMAGES, _GRAPHICS_STATES, _COLOURS, _PATTERNS, _FONTS)
    for key in keys.split()
)
KEYS_OF_NAME_TABLES = frozenset({"/CharProcs", "/Colorants"})
"""The keys whose dictionaries are copied whole, because their own keys are the names of glyphs or inks."""
RESOURCE_KINDS = ("/ExtGState", "/ColorSpace", "/Pattern", "/Shading", "/XObject", "/Font", "/Properties")
DEFAULT_COLOUR_SPACES = frozenset({b"/DefaultGray", b"/DefaultRGB", b"/DefaultCMYK"})
"""These resources apply although no instruction names them."""
