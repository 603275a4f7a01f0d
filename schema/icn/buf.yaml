version: v2
lint:
  use: [BASIC, COMMENTS]
  # the file lies beside the other schemas of its package
  except: [PACKAGE_DIRECTORY_MATCH]
