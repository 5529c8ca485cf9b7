// Days and values are the words of every rule, so a file that imports the law gets them, too.
@_exported public import Basics
