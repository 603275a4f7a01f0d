<?xml version="1.0" encoding="utf-8"?>
<feed xmlns="http://www.w3.org/2005/Atom" xml:lang="{{ req.words.language.code() }}">
  <id>{{ origin }}{{ req.uri.path() }}</id>
  <link rel="self" href="{{ origin }}{{ req.local_url() }}"/>
  <title>{{ title }}</title>
  <author><name>{{ title }}</name></author>
  <updated>{{ updated }}</updated>
  {%- for entry in entries %}
  <entry>
    <id>{{ origin }}/groups/{{ entry.key }}</id>
    <link href="{{ origin }}{{ entry.path }}"/>
    <title>{{ entry.title }}</title>
    <updated>{{ entry.at }}</updated>
  </entry>
  {%- endfor %}
</feed>
