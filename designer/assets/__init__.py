"""Access to the files that ship with the program: resources, sample projects and the manual.

``loader`` finds them, both in a checkout and in an installation. The other modules turn them into values, such as the
``Translator`` of a language, the hardware presets or the rates for estimates.
"""
